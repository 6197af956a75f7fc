@import io.intarsia.server.page.*
@param java.util.List<io.intarsia.server.start.RunProgress> running
@for(var each : running)
<section class="panel">
@if(each.isPartial())
<h2>A backup is running on ${Shown.name(each.run().host())}</h2>
@else
<h2><a href="${PageUrl.of("nightly", each.run().id()).toString()}">The nightly job is running on ${Shown.name(each.run().where())}</a></h2>
@endif
@for(var step : each.runningSteps())
<div class="bar name"><b>${Shown.name(step.name())}</b> @template.step-message(step = step)</div>
@endfor
<p class="muted">Started ${Shown.time(each.run().started().toString())}@if(each.waitingVms() > 0) · ${Shown.count(each.waitingVms())} ${each.waitingVms() == 1 ? "VM" : "VMs"} waiting@endif</p>
</section>
@endfor
