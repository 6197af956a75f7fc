@import io.intarsia.server.page.ShownJob
@param ShownJob job
@if(job.job().error() != null)
<span class="badge problem">failed</span> ${job.job().error().message()}
@elseif(job.job().isFinished())
<span class="badge">done</span>
@else
<span class="badge strong">${job.state()}</span>
@if(job.percent() != null)
<progress max="100" value="${"" + job.percent()}" aria-label="Progress of ${job.name()}">${"" + job.percent()} %</progress>
@endif
<span class="muted">${job.step()}</span>
@endif
