@import io.intarsia.server.page.Mark
@param io.intarsia.server.page.Frame frame
@param java.util.List<Mark.Step> steps
@for(Mark.Step step : steps)
@if(step instanceof Mark.Command command)
<div class="step"><span class="muted">${command.purpose()}:</span> <code class="command">@template.command(text = frame.invocation().complete(command.command()))</code></div>
@elseif(step instanceof Mark.Link link)
<a class="step" href="${link.url()}">${io.intarsia.server.page.Shown.name(link.text())}</a>
@elseif(step instanceof Mark.Button button)
<form class="step" method="post" action="${button.url()}"><button class="quiet">${button.text()}</button></form>
@endif
@endfor
