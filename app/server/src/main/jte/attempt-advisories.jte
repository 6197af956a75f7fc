@import io.intarsia.library.attempt.PatchEvidence.KnownAdvisory
@import io.intarsia.server.page.Shown
@param String title
@param java.util.List<KnownAdvisory> advisories
@if(advisories.isEmpty())
<p class="muted">${title}: none</p>
@else
<details>
<summary>${title}: ${Shown.count(advisories.size())}, counted by source package</summary>
<div class="scroll">
<table>
<thead><tr><th scope="col">Advisory</th><th scope="col">Package</th><th scope="col">Severity</th><th scope="col">Fix</th></tr></thead>
<tbody>
@for(KnownAdvisory each : advisories)
<tr><th scope="row" class="name">${Shown.name(each.id())}</th><td class="name">${Shown.name(each.source())}</td><td>${Shown.name(each.severity())}</td><td>${each.isFixable() ? "available" : "none"}</td></tr>
@endfor
</tbody>
</table>
</div>
</details>
@endif
