@import io.intarsia.library.backup.*
@import io.intarsia.server.page.*
@import java.time.Duration
@param Frame frame
@param NightlyRun run
@param java.util.List<NightlyRun> runs
@template.layout(frame = frame, content = @`
<p role="status" class="name">@template.nightly-state(run = run)</p>
<dl class="facts">
<dt>Started</dt><dd>${Shown.time(run.started().toString())} <span class="muted">· run ${Shown.name(run.id())}</span></dd>
<dt>Duration</dt><dd>${Shown.duration(Duration.between(run.started(), run.updated()).abs())}</dd>
<dt>Next run</dt><dd>@template.nightly-next(run = runs.stream().filter(each -> each.job().equals(run.job())).findFirst().orElse(run), runs = runs)</dd>
</dl>
!{CockpitLink cockpit = CockpitLink.of(run);}
@if(run.state() == NightlyRun.State.RUNNING)
<p class="muted">This page refreshes automatically. To cancel the run, @if(run.isDefaultJob())use <kbd>sudo systemctl stop <span class="nowrap">intarsia-backup</span></kbd> on its host if the timer started it; otherwise, @endif send its process SIGTERM.</p>
@endif
<h2>Steps</h2>
<table class="cards steps">
<thead><tr><th scope="col">Step</th><th scope="col">Result</th><th scope="col" class="number">Duration</th><th scope="col">Details</th></tr></thead>
<tbody>
@for(NightlyStep step : run.steps())
!{boolean failed = step.isProblem();}
<tr>
<th scope="row" class="name">${Shown.name(step.name())}</th>
<td class="nowrap"><span class="${failed ? "badge problem" : step.outcome() == NightlyStep.Outcome.RUNNING ? "badge strong" : "badge"}">${step.outcomeText()}</span></td>
<td class="number">@if(step.millis() > 0)${step.millis() < 1000 ? "< 1 s" : Shown.duration(Duration.ofMillis(step.millis()))}@endif</td>
<td class="name wide">@if(!step.message().isEmpty())<div>@template.step-message(step = step)</div>@endif
@if(step.retention() != null)<div class="muted">Keeps ${Shown.name(step.retention())}</div>@endif
@if(!step.log().isBlank())<details open="${failed}"><summary>Log</summary><pre class="content" tabindex="0">${Shown.text(step.log())}</pre></details>@endif</td>
</tr>
@endfor
</tbody>
</table>
<h2>Settings</h2>
<p class="muted">These were in force for this run. Change them in <code>${Shown.name(run.isDefaultJob() ? NightlyRun.DEFAULT_JOB : run.job())}</code> on the host@if(cockpit != null), or in <a href="${cockpit.url()}#/settings" rel="noreferrer">Cockpit on ${cockpit.host()}</a>@endif.</p>
<table class="cards">
<thead><tr><th scope="col">Setting</th><th scope="col">Value</th><th scope="col">Source</th></tr></thead>
<tbody>
@for(NightlyRun.Setting setting : run.settings())
<tr><th scope="row" class="name">${Shown.name(setting.name())}</th><td class="name">${Shown.name(setting.value())}</td><td class="name muted">${Shown.name(setting.source())}</td></tr>
@endfor
</tbody>
</table>
<h2>Runs on this host</h2>
@template.nightly-table(runs = runs, isLatest = false)
<p><a href="${PageUrl.of("jobs").toString()}">All jobs</a></p>
`)
