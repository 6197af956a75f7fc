@import io.intarsia.command.notify.MailServer
@import io.intarsia.command.notify.NotifySettings
@import io.intarsia.server.notify.Notifications
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Shown
@import java.util.List
@param Frame frame
@param List<Notifications.State> channels
@param NotifySettings settings
@param String link
!{var mail = settings.mail(); var relay = mail == null ? MailServer.NONE : MailServer.of(mail);}
@template.layout(frame = frame, content = @`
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
@template.form.input(form = frame.form(), name = "webhook", label = "URL", type = "url", placeholder = settings.webhook() == null ? "https://chat.example.org/hooks/abc" : "unchanged")
@if(settings.webhook() != null)@template.form.checkbox(form = frame.form(), name = "remove-webhook", label = "Remove the saved webhook")@endif
<h2>E-mail</h2>
@template.form.textarea(form = frame.form(), name = "to", label = "Recipients (one per line; none turns e-mail off)", value = mail == null ? "" : String.join("\n", mail.to()), placeholder = "ops@example.org")
@template.form.input(form = frame.form(), name = "smtp", label = "Mail server", value = relay.host(), placeholder = "mail.example.org")
@template.form.input(form = frame.form(), name = "port", label = "Port", value = relay.port(), placeholder = "25; 587 with a user; 465 with implicit TLS")
@template.form.checkbox(form = frame.form(), name = "tls", label = "Use implicit TLS instead of STARTTLS", checked = relay.isTls())
@template.form.input(form = frame.form(), name = "user", label = "User", value = relay.user(), placeholder = "none")
@template.form.password(form = frame.form(), name = "password", label = "Password (enter it again if you change the server or the user)", required = false, placeholder = mail == null || mail.password() == null ? "only with a user" : "unchanged")
@template.form.input(form = frame.form(), name = "from", label = "Sender", value = mail == null || mail.hasDefaultSender() ? "" : mail.from(), placeholder = "the first recipient")
<h2>Links in messages</h2>
@template.form.input(form = frame.form(), name = "link", label = "URL of this web UI", type = "url", value = link, placeholder = "none: messages have no links")
<button>Save</button>
</form>
`)
