@import io.intarsia.library.coverage.Unexamined
@import io.intarsia.packages.InstalledPackage
@import io.intarsia.packages.OtherSystem
@import io.intarsia.packages.InstalledSoftware
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.Paginated
@import io.intarsia.server.page.Shown
@import java.util.List
@param Frame frame
@param ImageHeader head
@param InstalledSoftware software
@param String filter
@param Paginated<InstalledPackage> packages
@param List<Unexamined> unexamined
@template.image(frame = frame, head = head, content = @`
<form class="bar" action="${head.of("packages").toString()}">
<a href="${head.of().toString()}">Version ${head.version()}</a>
<input type="search" name="filter" value="${filter}" aria-label="Package name or version" placeholder="Name or version">
<button class="quiet">Filter</button>
@if(software != null)<span class="muted">${Shown.count(packages.total())} packages</span>@endif
</form>
@template.unexamined(parts = unexamined)
@if(software == null)
@template.later(what = "Reading the package list.")
@else
@for(String note : software.notes())<p class="notice">${Shown.name(note)}</p>@endfor
@if(packages.items().isEmpty())
<p>@if(filter.isEmpty())No packages were found in this version.@else No packages match the filter.@endif</p>
@else
<table class="cards">
<thead><tr><th scope="col">Package</th><th scope="col">Version</th><th scope="col">Architecture</th><th scope="col">Manager</th><th scope="col">Source</th></tr></thead>
<tbody>
@for(InstalledPackage each : packages.items())
<tr>
<th scope="row" class="name">${Shown.name(each.name())}@if(each.otherSystem() != null) <span class="muted">in ${Shown.name(OtherSystem.label(each.otherSystem()))}</span>@endif</th>
<td class="name">${Shown.name(each.version())}</td>
<td>${Shown.name(each.architecture())}</td>
<td>${each.manager()}</td>
<td class="name" data-label="source">@if(each.source() != null)${Shown.name(each.source())}@endif</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = packages)
@endif
@endif
`)
