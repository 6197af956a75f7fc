@import io.intarsia.command.report.MirrorsReport
@import io.intarsia.library.mirror.MirrorStatus
@import io.intarsia.server.page.Shown
@param java.util.List<MirrorStatus> mirrors
@if(!mirrors.isEmpty())
<h2>Mirrors</h2>
<table class="cards">
<thead><tr><th scope="col">Destination</th><th scope="col">Age</th><th scope="col">Last update</th><th scope="col">Last verification</th></tr></thead>
<tbody>
@for(MirrorStatus mirror : mirrors)
<tr>
<th scope="row" class="name">${Shown.name(mirror.destination())}</th>
<td class="nowrap" data-label="age">@if(mirror.updated() == null)<span class="badge problem">never completed</span>@else${MirrorsReport.age(mirror.updated(), java.time.Instant.now(), "")}@endif</td>
<td class="name wide" data-label="update">@template.mirror-run(run = mirror.lastUpdate())</td>
<td class="name wide" data-label="verification">@template.mirror-run(run = mirror.lastCheck())</td>
</tr>
@endfor
</tbody>
</table>
@endif
