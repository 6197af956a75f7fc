@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Part
@import io.intarsia.server.page.ShownJob
@param Frame frame
@param Part<ShownJob> jobs
@template.layout(frame = frame, content = @`
@if(jobs.items().isEmpty())
<p>There are no running or recent jobs. Check-ins from the browser and store maintenance run as jobs.</p>
@else
@template.job-table(jobs = jobs.items())
@endif
@template.pager(part = jobs)
`)
