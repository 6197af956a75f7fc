@import io.intarsia.library.backup.BackupCheck
@import io.intarsia.library.mirror.MirrorStatus
@import io.intarsia.server.page.Shown
@param MirrorStatus.Run run
@if(run == null)<span class="muted">never</span>@else
<span class="${run.result() == MirrorStatus.Result.OK ? "badge" : "badge problem"}">${BackupCheck.text(run.result())}</span> <span class="nowrap">${Shown.time(run.time().toString())}</span>
@if(!run.message().isEmpty())<div class="warning">${Shown.name(run.message())}</div>@endif
@endif
