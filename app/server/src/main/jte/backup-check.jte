@import io.intarsia.library.backup.BackupCheck
@import io.intarsia.library.backup.NightlyRun
@import io.intarsia.server.page.Shown
@param BackupCheck check
@param boolean isLong = false
@param boolean hasVersion = true
@param String absent = "never"
@param NightlyRun sampledBy = null
@if(check == null && sampledBy != null && sampledBy.hasVerifiedSample())${Shown.name(sampledBy.setting("verify"))} of the store <span class="nowrap">${Shown.time(sampledBy.started().toString()).substring(0, isLong ? 20 : 10)}</span>
@if(isLong)<span class="muted">· each nightly run verifies another sample</span>@endif
@elseif(check == null)<span class="muted">${absent}</span>@else
@if(check.outcome() != BackupCheck.Outcome.PASSED)<span class="${check.outcome() == BackupCheck.Outcome.FAILED ? "badge problem" : "badge"}">${BackupCheck.text(check.outcome())}</span>@else<span class="good">✓</span>@endif <span class="nowrap">${Shown.time(check.time().toString()).substring(0, isLong ? 20 : 10)}</span>
@if(isLong)<span class="muted">@if(hasVersion)· version ${check.version()}@endif@if(!check.detail().isEmpty()) · ${Shown.name(check.detail())}@endif</span>@endif
@endif
