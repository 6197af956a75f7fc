@import io.intarsia.server.page.Shown
@param io.intarsia.library.backup.NightlyRun run
@param java.util.List<io.intarsia.library.backup.NightlyRun> runs
@if(run.next() == null)<span class="muted">no timer known</span>@else<span class="nowrap">from ${Shown.time(run.next().toString())}</span>@endif
@if(io.intarsia.server.alert.NightlyAlerts.isOverdue(run, runs, java.time.Instant.now())) <span class="badge problem">overdue</span>@endif
