@import io.intarsia.server.page.Shown
@param io.intarsia.library.backup.NightlyStep step
!{String percent = io.intarsia.server.start.RunProgress.percent(step);}
@if(percent != null)<progress max="100" value="${percent}" aria-label="Progress of ${Shown.name(step.name())}"></progress>@endif
<span>${Shown.name(step.message())}</span>
