@import io.intarsia.command.notify.Alert
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Shown
@import java.util.List
@param io.intarsia.server.page.Frame frame
@param List<Alert> alerts
@param io.intarsia.server.page.NextSteps steps
<ul class="plain alerts">
@for(Alert each : alerts)
<li><span><a href="${PageUrl.of(each.page().toArray()).toString()}">${Shown.name(each.subject())}</a> ${Shown.name(each.text())} @template.next-steps(frame = frame, steps = steps.links(each))</span> <code class="command">@template.command(text = frame.invocation().complete(each).command())</code></li>
@endfor
</ul>
