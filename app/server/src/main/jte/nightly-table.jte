@import io.intarsia.library.backup.NightlyRun
@import io.intarsia.server.page.*
@param java.util.List<NightlyRun> runs
@param boolean isLatest = true
<table class="cards">
<thead><tr>@if(isLatest)<th scope="col">Host</th>@endif<th scope="col">${isLatest ? "Last run" : "Started"}</th><th scope="col">Result</th><th scope="col" class="number">Duration</th>@if(isLatest)<th scope="col">Next run</th>@endif</tr></thead>
<tbody>
@for(NightlyRun run : runs)
<tr>
@if(isLatest)<th scope="row" class="name">${Shown.name(run.host())}@if(!run.isDefaultJob()) <span class="muted">${Shown.name(run.job())}</span>@endif</th>@endif
<td class="nowrap"><a href="${PageUrl.of("nightly", run.id()).toString()}">${Shown.time(run.started().toString())}</a>@if(!isLatest && !run.isDefaultJob())<div class="muted">${Shown.name(run.job())}</div>@endif</td>
<td class="name wide">@template.nightly-state(run = run)</td>
<td class="number" data-label="took">${Shown.duration(java.time.Duration.between(run.started(), run.updated()).abs())}</td>
@if(isLatest)<td data-label="next">@template.nightly-next(run = run, runs = runs)</td>@endif
</tr>
@endfor
</tbody>
</table>
