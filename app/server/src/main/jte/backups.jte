@import io.intarsia.library.backup.BackupCheck
@import io.intarsia.library.backup.BackupStatus
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Part
@import io.intarsia.server.page.Shown
@import java.time.Instant
@import java.util.Locale
@param Frame frame
@param Part<BackupStatus> vms
@param Instant oldest
@template.layout(frame = frame, content = @`
@if(vms.total() == 0)
<p>No VM has been backed up to an image that you can read. To back up all VMs of a libvirt host, run this command there:</p>
<pre class="command">sudo intarsia --store ${frame.server()} backup --all</pre>
@else
<table class="cards">
<thead><tr><th scope="col">VM</th><th scope="col">Host</th><th scope="col">State</th><th scope="col">Last good backup</th><th scope="col">Last error and warnings</th></tr></thead>
<tbody>
@for(BackupStatus vm : vms.items())
<tr>
<th scope="row" class="name">${Shown.name(vm.vm())}</th>
<td class="name host" data-label="on">${Shown.name(vm.host())}</td>
<td class="nowrap"><span class="${vm.state(oldest) == BackupStatus.State.GOOD ? "badge" : "badge problem"}">${vm.state(oldest).name().toLowerCase(Locale.ROOT)}</span></td>
<td class="name">@if(vm.lastGood() != null)<a href="${Address.of("images", vm.lastGood().image(), vm.lastGood().version()).toString()}">${vm.lastGood().image() + "@" + vm.lastGood().version()}</a> <span class="nowrap">${Shown.time(vm.lastGood().time().toString())}</span>@if(vm.consistency() != null) <span class="badge">${Shown.name(vm.consistency())}</span>@endif@endif
@for(BackupCheck check : vm.checks())<div class="muted">${BackupCheck.text(check.kind())}: ${BackupCheck.text(check.outcome())}, <span class="nowrap">${Shown.time(check.time().toString())}</span></div>@endfor</td>
<td class="${vm.failed() || !vm.warnings().isEmpty() ? "name wide" : "name wide muted"}">@if(vm.lastError() != null)<span class="nowrap">${Shown.time(vm.lastError().time().toString())}</span> ${Shown.name(vm.lastError().text())}@endif@for(String warning : vm.warnings())<div>Warning: ${Shown.name(warning)}</div>@endfor</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = vms)
<p class="muted">A backup is old after ${BackupStatus.USUAL_MAX_AGE.toHours()} hours. <code>intarsia backups --forget VM</code> removes a deleted VM from the list.</p>
@endif
`)
