@import io.intarsia.library.backup.*
@import io.intarsia.server.page.*
@param Frame frame
@param BackupStatus vm
@param io.intarsia.server.start.Nights nights
@param Paginated<io.intarsia.server.start.BackupRow> rows
@param BootOutput boot
@param java.util.List<NightlyRun> nightly
@param boolean mayProtect
@param java.util.List<io.intarsia.server.start.RunProgress> running
!{NightlyRun job = NightlyRun.of(nightly, vm); String retention = NightlyRun.retention(nightly, vm);}
@template.layout(frame = frame, content = @`
@template.nightly-progress(running = running)
<dl class="facts">
<dt>State</dt><dd>!{var state = nights.due().state(vm);}<span class="${state == BackupStatus.State.GOOD ? "badge" : "badge problem"}">${BackupCheck.text(state)}</span></dd>
<dt>Host</dt><dd>${Shown.name(vm.host())} <span class="muted">· UUID ${vm.uuid()}</span></dd>
<dt>30 nights</dt><dd>@template.nights(nights = nights, vm = vm)</dd>
@if(job != null && retention != null)
<dt>Retention</dt><dd>keeps ${Shown.name(retention)}</dd>
<dt>Next backup</dt><dd>@template.nightly-next(run = job, runs = nightly)</dd>
<dt>Nightly job</dt><dd><a href="${PageUrl.of("nightly", job.id()).toString()}"><time>${Shown.time(job.started().toString())}</time></a> @template.nightly-state(run = job)</dd>
@elseif(job != null)
<dt>Nightly job</dt><dd><a href="${PageUrl.of("nightly", job.id()).toString()}">The last run</a> did not include this VM</dd>
@endif
<dt>Verified</dt><dd>@template.backup-check(check = vm.check(BackupCheck.Kind.VERIFIED), sampledBy = job, isLong = true)</dd>
<dt>Boot test</dt><dd>@template.backup-check(check = vm.check(BackupCheck.Kind.BOOTED), isLong = true)</dd>
<dt>Off-site copy</dt><dd>@template.backup-check(check = vm.check(BackupCheck.Kind.OFFSITE), absent = "none known", isLong = true)</dd>
<dt>Verified off-site</dt><dd>@template.backup-check(check = vm.offsiteVerified(), isLong = true, hasVersion = false)</dd>
</dl>
@for(var gap : vm.gaps())<p class="warning">${Shown.name(gap.text())}</p>@endfor
@for(var missing : vm.missingListings())<p class="warning">Warning: ${Shown.name(missing.warning(vm.lastGood().image() + "@" + vm.lastGood().version()))}</p>@endfor
!{CockpitLink cockpit = CockpitLink.of(nightly, vm);}
<p>To back it up now, ${job == null ? "without" : "with"} the nightly job's settings and hooks, @if(cockpit != null)<a href="${cockpit.url()}" rel="noreferrer">open Cockpit on ${cockpit.host()}</a> or @endif run this on its host:</p>
<pre class="command">@template.command(text = frame.invocation().complete(io.intarsia.server.alert.AlertRules.backupCommand(vm, nightly), vm.host()))</pre>
@if(boot != null)
<details class="boot" open="${vm.bootFailed()}"><summary>Screen and console of the last boot test</summary>
@if(boot.screenshot().length > 0)<img src="${PageUrl.of("backups", vm.image(), "screenshot").with("uuid", vm.uuid()).toString()}" alt="The guest's screen at the end of the test">@endif
<pre class="content" tabindex="0">${boot.console().isBlank() ? "The guest wrote nothing to its serial console." : Shown.text(boot.console())}</pre>
</details>
@endif
<h2>Restore points and failed attempts</h2>
<div class="scroll"><table class="cards restore-points">
<thead><tr><th scope="col">Time</th><th scope="col">Backup</th><th scope="col">Consistency</th><th scope="col" class="number">Duration</th><th scope="col" class="number">Read</th><th scope="col" class="number">Stored</th><th scope="col">Actions</th></tr></thead>
<tbody>
@for(var row : rows.items())
!{var run = row.run(); var point = row.point(); String page = point == null ? "" : PageUrl.of("images", point.image(), point.version()).toString();}
<tr>
<th scope="row"><time>${Shown.time(run.time().toString())}</time></th>
<td class="name wide">@if(point != null)<a href="${page}">${point.image() + "@" + point.version()}</a>@if(point.isProtected()) <span class="badge strong">protected</span>@endif@if(point.lost() > 0) <span class="badge problem">damaged</span>@endif@endif @if(run.error() != null)<div><span class="badge problem">failed</span> ${Shown.name(run.error())}</div>@endif
@for(String warning : run.warnings())<div class="warning">Warning: ${Shown.name(warning)}</div>@endfor</td>
<td data-label="consistency">@if(run.consistency() != null)${Shown.consistency(run.consistency())}@endif</td>
<td class="number" data-label="took">@if(run.millis() > 0)${run.millis() < 1000 ? "< 1 s" : Shown.duration(java.time.Duration.ofMillis(run.millis()))}@endif</td>
<td class="number" data-label="read">@if(run.millis() > 0 && point != null)${Shown.size(run.readBytes())}@endif</td>
<td class="number" data-label="stored">@if(point != null)${Shown.size(point.storedBytes())}@endif</td>
<td class="nowrap wide">@if(point != null)<a href="${page}#restore">Restore</a> · <a href="${page}/files">Files</a> · <a href="${page}#download">Download</a>@if(mayProtect) · <form method="post" action="${page + (point.isProtected() ? "/unprotect" : "/protect")}"><input type="hidden" name="uuid" value="${vm.uuid()}"><button class="link">${point.isProtected() ? "Unprotect" : "Protect"}</button></form>@endif@endif</td>
</tr>
@endfor
</tbody>
</table></div>
@template.pager(part = rows)
<script src="${PageUrl.of("assets", "times.js").toString()}" defer></script>
<p class="muted">A crash-consistent backup is the normal result for a running VM whose file systems were not frozen; the guest recovers as after a power failure. Retention never removes a protected backup.</p>
`)
