@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Part
@import io.intarsia.server.page.ShownJob
@param Frame frame
@param Part<ShownJob> jobs
@template.layout(frame = frame, content = @`
@if(jobs.items().isEmpty())
<p>No job is under way, and none has ended lately. Check-ins from the browser and maintenance of the store are jobs.</p>
@else
@template.job-table(jobs = jobs.items())
@endif
@template.pager(part = jobs)
`)
