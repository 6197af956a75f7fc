@import io.intarsia.server.notify.Notifications
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@import java.util.List
@param Frame frame
@param List<Notifications.State> channels
@template.layout(frame = frame, content = @`
<p>The server can send the alerts on the <a href="${Address.of().toString()}">start page</a> by webhook and e-mail. Each alert is sent once.@if(channels.isEmpty()) Neither is configured.@endif</p>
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
<form class="bar" method="post" action="${Address.of("notifications", "test").toString()}"><button>Send a test message</button></form>
@endif
<h2>Configure a recipient</h2>
<p>Run one of these commands on the server's host. The change takes effect within a minute.</p>
<pre class="command">intarsia --store DIR notify --link ${frame.server()} --test --webhook URL</pre>
<pre class="command">intarsia --store DIR notify --link ${frame.server()} --test --smtp smtp://HOST --mail ADDRESS</pre>
`)
