@import io.intarsia.library.backup.*
@import io.intarsia.server.page.Shown
@param NightlyRun run
<span class="${run.needsAttention() ? "badge problem" : run.state() == NightlyRun.State.RUNNING ? "badge strong" : "badge"}">${run.stateText()}</span>
@if(run.needsAttention())${Shown.name(run.summary().replaceFirst("^(failed|was incomplete): ", ""))}@endif
