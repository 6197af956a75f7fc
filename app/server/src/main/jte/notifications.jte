@import io.intarsia.command.notify.MailServer
@import io.intarsia.command.notify.NotifySettings
@import io.intarsia.server.notify.Notifications
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Shown
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<Notifications.State> channels
@param NotifySettings settings
@param String error
@param Map<String, String> sent
!{var mail = settings.mail(); var relay = mail == null ? MailServer.NONE : MailServer.of(mail);}
@template.layout(frame = frame, content = @`
@if(!error.isEmpty())<p class="problem" role="alert">Nothing was saved: ${error}. If you entered a password, enter it again.</p>@endif
<p>The server can send the alerts on the <a href="${PageUrl.of().toString()}">start page</a> by webhook and e-mail. Each alert is sent once.@if(channels.isEmpty()) No recipient is configured for them yet.@endif</p>
<p class="muted">The nightly job sends its own result to the recipients in its host's <code>nightly.toml</code>. Test those there with <code>intarsia nightly --test</code>.</p>
@if(!channels.isEmpty())
<table class="cards">
<thead><tr><th scope="col">Channel</th><th scope="col">Recipient</th><th scope="col">Last message</th></tr></thead>
<tbody>
@for(Notifications.State each : channels)
<tr>
<th scope="row">${each.channel().name()}</th>
<td class="name">${Shown.name(each.channel().target())}</td>
<td class="name wide">@if(each.time() == null)<span class="muted">none yet</span>@else<span class="${each.error() == null ? "badge" : "badge problem"}">${each.error() == null ? "sent" : "failed"}</span> ${Shown.time(each.time().toString())}@if(each.error() != null): ${Shown.name(each.error())}@endif@endif</td>
</tr>
@endfor
</tbody>
</table>
<form class="bar" method="post" action="${PageUrl.of("notifications", "test").toString()}"><button class="quiet">Send a test message</button></form>
@endif
<form class="fields" method="post" action="${PageUrl.of("notifications").toString()}" autocomplete="off">
<h2>Webhook</h2>
<label>URL <input type="url" name="webhook" value="${sent.get("webhook")}" placeholder="${settings.webhook() == null ? "https://chat.example.org/hooks/abc" : "unchanged"}"></label>
@if(settings.webhook() != null)<label class="check"><input type="checkbox" name="remove-webhook" value="yes"> Remove the saved webhook</label>@endif
<h2>E-mail</h2>
<label>Recipients (one per line; none turns e-mail off) <textarea name="to" placeholder="ops@example.org">${sent.getOrDefault("to", mail == null ? "" : String.join("\n", mail.to()))}</textarea></label>
<label>Mail server <input name="smtp" autocomplete="off" value="${sent.getOrDefault("smtp", relay.host())}" placeholder="mail.example.org"></label>
<label>Port <input name="port" inputmode="numeric" value="${sent.getOrDefault("port", relay.port())}" placeholder="25; 587 with a user; 465 with implicit TLS"></label>
<label class="check"><input type="checkbox" name="tls" value="yes" checked="${sent.isEmpty() ? relay.isTls() : !sent.get("tls").isEmpty()}"> Use implicit TLS instead of STARTTLS</label>
<label>User <input name="user" autocomplete="off" value="${sent.getOrDefault("user", relay.user())}" placeholder="none"></label>
<label>Password (enter it again if you change the server or the user) <input type="password" name="password" autocomplete="new-password" placeholder="${mail == null || mail.password() == null ? "only with a user" : "unchanged"}"></label>
<label>Sender <input name="from" value="${sent.getOrDefault("from", mail == null || mail.hasDefaultSender() ? "" : mail.from())}" placeholder="the first recipient"></label>
<h2>Links in messages</h2>
<label>URL of this web UI <input type="url" name="link" value="${sent.getOrDefault("link", settings.link() == null && channels.isEmpty() ? frame.server() : settings.link())}" placeholder="none: messages have no links"></label>
<button>Save</button>
</form>
`)
