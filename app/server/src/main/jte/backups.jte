@import io.intarsia.library.backup.*
@import io.intarsia.server.page.*
@import io.intarsia.server.start.Nights
@param Frame frame
@param Paginated<BackupStatus> vms
@param Nights nights
@param java.util.List<NightlyRun> nightly
@param java.util.List<io.intarsia.library.mirror.MirrorStatus> mirrors
@param java.util.List<io.intarsia.server.start.RunProgress> running
@template.layout(frame = frame, content = @`
@template.nightly-progress(running = running)
@if(vms.total() == 0)
!{String server = io.intarsia.bytes.text.ShellQuoting.of(frame.server());}
<p>No VM has been backed up directly to an image that you can read. Backups that were pushed from another store are listed under <a href="${PageUrl.of("images").toString()}">Images</a>.</p>
@if(frame.invocation().directory() != null)
<p>To back up all libvirt VMs of the store's host now, run:</p>
<pre class="command">${frame.invocation().complete("intarsia backup --all")}</pre>
@endif
@if(!frame.isLoopback() || frame.invocation().directory() == null)
<p>On ${frame.isLoopback() ? "this" : "any libvirt"} host, log in with a <a href="${PageUrl.of("account").toString()}">token</a> and back up its VMs through this server:</p>
<pre class="command">sudo intarsia login ${server}</pre>
<pre class="command">sudo intarsia --store ${server} backup --all</pre>
@endif
@if(frame.isLoopback())
<p>Other hosts cannot use the loopback address in your browser. To back up their VMs, <a href="${PageUrl.of("manual", "docs", "guides", "server.md").toString()}">make the server reachable over the network</a>, and open this page at that address.</p>
@endif
@else
<p class="muted">Select a VM to restore it, or to get files and disks from its backups.</p>
<p class="legend muted">@for(var kind : Nights.Outcome.values())<span class="nowrap"><svg class="nights" viewBox="0 0 10 20" aria-hidden="true"><path class="${BackupCheck.text(kind)}" d="M1 1${kind.shape}"></path></svg> ${kind == Nights.Outcome.WARNED ? "with warnings" : kind == Nights.Outcome.NONE ? "not due" : BackupCheck.text(kind)}</span> @endfor</p>
<div class="scroll"><table class="cards vms">
<thead><tr><th scope="col">VM</th><th scope="col">State</th><th scope="col">Last 30 nights</th><th scope="col">Last good backup</th><th scope="col">Verified</th><th scope="col">Boot test</th><th scope="col">Off-site copy</th></tr></thead>
<tbody>
@for(BackupStatus vm : vms.items())
<tr>
<th scope="row" class="name"><a href="${vm.image().isEmpty() ? null : PageUrl.of("backups", vm.image()).with("uuid", vm.uuid()).toString()}">${Shown.name(vm.vm())}</a> <span class="muted">${Shown.name(vm.host())}</span></th>
<td class="nowrap">!{var state = nights.due().state(vm);}<span class="${state == BackupStatus.State.GOOD ? "badge" : "badge problem"}">${BackupCheck.text(state)}</span></td>
<td class="wide">@template.nights(nights = nights, vm = vm)
@if(vm.failed() && vm.lastError() != null)<div class="warning">${Shown.name(vm.lastError().text())}</div>@endif
@for(var gap : vm.gaps())<div class="warning">${Shown.name(gap.text())}</div>@endfor
@for(String warning : vm.warnings())<div class="warning">Warning: ${Shown.name(warning)}</div>@endfor</td>
<td class="nowrap wide" data-label="last good">@if(vm.lastGood() != null)<a href="${PageUrl.of("images", vm.lastGood().image(), vm.lastGood().version()).toString()}#restore">${Shown.time(vm.lastGood().time().toString())}</a>@else<span class="muted">none</span>@endif
!{String retention = NightlyRun.retention(nightly, vm);}
@if(retention != null)<div class="warning">keeps ${Shown.name(retention)}</div>@endif</td>
<td data-label="verified">@template.backup-check(check = vm.check(BackupCheck.Kind.VERIFIED), sampledBy = NightlyRun.of(nightly, vm))</td>
<td data-label="boot test">@template.backup-check(check = vm.check(BackupCheck.Kind.BOOTED))</td>
<td data-label="off-site">@template.backup-check(check = vm.check(BackupCheck.Kind.OFFSITE), absent = "none known")
@if(vm.offsiteVerified() != null)<div class="warning" title="Verified in the off-site store">@template.backup-check(check = vm.offsiteVerified()) verified</div>@endif</td>
</tr>
@endfor
</tbody>
</table></div>
@template.pager(part = vms)
<p class="muted">A verification is <em>unknown</em> if <code>intarsia verify</code> found damage in the store but did not trace it to this backup; a boot test, if the guest gave no signal. After <code>intarsia repair</code>, run <code>intarsia verify</code> again to replace <em>failed</em> and <em>unknown</em> results.</p>
<p class="muted">The rightmost night is the current one; it starts at noon in the server's time zone, ${java.time.ZoneId.systemDefault().getId()}. Dates and times are in UTC. A backup is old after ${BackupStatus.USUAL_MAX_AGE.toHours()} hours, unless the nightly job's schedule or <code>max-age</code> says otherwise. <code>intarsia backups --forget VM</code> removes a deleted VM from the list.</p>
@endif
@template.mirrors(mirrors = mirrors)
@template.nightly-jobs(frame = frame, runs = nightly)
`)
