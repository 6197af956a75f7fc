@import io.intarsia.server.alert.HealthCheck
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@import io.intarsia.server.start.AlertGroup
@import java.util.List
@param Frame frame
@param HealthCheck checkup
@param List<AlertGroup> groups
@param List<String> failures
@param boolean mayNotify
@param io.intarsia.server.page.NextSteps steps
@param io.intarsia.server.start.Dashboard dashboard = null
@param java.util.List<io.intarsia.server.start.RunProgress> running = List.of()
@param String problem = null
@param List<io.intarsia.library.overview.ImageCondition.Count> counts = List.of()
@param boolean hasCloud = false
@template.layout(frame = frame, heading = @`
<div class="title">
<h1>${frame.title()}</h1>
@if(checkup.images() > 0)
<span class="muted"><a href="${PageUrl.of("images").toString()}">${Shown.count(checkup.images())} ${checkup.images() == 1 ? "image" : "images"}</a>
@if(!checkup.vms().isEmpty()) · <a href="${PageUrl.of("backups").toString()}">backups of ${Shown.count(checkup.vms().size())} ${checkup.vms().size() == 1 ? "VM" : "VMs"}</a>@endif
</span>
@endif
</div>
`, content = @`
@if(!counts.isEmpty())@template.mark-filters(query = io.intarsia.server.page.ImagesPage.Query.ALL.withSort("state"), counts = counts, hasCloud = hasCloud)@endif
@for(AlertGroup group : groups)
<section class="${group.kind().isUrgent() ? "attention urgent" : "attention"}">
<h2>${group.headline()}</h2>
@template.alert-list(frame = frame, alerts = group.first(), steps = steps)
@if(group.first().size() < group.all().size())
<p><a href="${group.address().toString()}">${Shown.count(group.all().size() - group.first().size())} more</a></p>
@endif
</section>
@endfor
@if(!failures.isEmpty())
<section class="attention">
<h2>Notifications are failing</h2>
<ul class="plain alerts">
@for(String failure : failures)
<li><span><a href="${PageUrl.of("notifications").toString()}">The last attempt</a> failed: ${Shown.name(failure)}</span> <code class="command">${frame.invocation().complete("intarsia notify --test")}</code></li>
@endfor
</ul>
</section>
@endif
@if(checkup.images() == 0)
@template.first-image(frame = frame)
@endif
@if(!groups.isEmpty())
<p class="muted">Run a backup on the VM's host, and other commands on the store's. A command with this server's URL needs <code>intarsia login</code> first, run by the same user.
@if(mayNotify)<a href="${PageUrl.of("notifications").toString()}">Notifications</a> can deliver these alerts by webhook or e-mail.@endif</p>
@endif
@template.nightly-progress(running = running)
@if(problem != null)
<p class="problem">The dashboard is unavailable: ${problem}</p>
@elseif(dashboard == null)
@template.later(what = "The dashboard is being computed.")
@elseif(checkup.images() > 0 || !checkup.vms().isEmpty())
@template.dashboard(dashboard = dashboard)
@endif
`)
