@import io.intarsia.formats.filesystem.FileType
@import io.intarsia.library.reference.NameBytes
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.ImageRow
@import io.intarsia.server.page.SearchResultView
@import io.intarsia.server.page.Shown
@import io.intarsia.server.search.SearchResult
@import io.intarsia.server.search.Kind
@param SearchResultView found
@if(found.kind() == Kind.IMAGES)
@template.imagetable(rows = found.hits(SearchResult.ImageHit.class).stream().map(hit -> new ImageRow(hit.image(), "", -1, "")).toList())
@elseif(found.kind() == Kind.VERSIONS)
<table class="cards">
<thead><tr><th scope="col">Versions whose ID, disk or image file has this SHA-256</th></tr></thead>
<tbody>
@for(SearchResult.VersionHit hit : found.hits(SearchResult.VersionHit.class))
<tr><th scope="row" class="name"><a href="${PageUrl.version(hit.version().toString()).toString()}">${hit.version().toString()}</a></th></tr>
@endfor
</tbody>
</table>
@elseif(found.kind() == Kind.PACKAGES)
<table class="cards">
<thead><tr><th scope="col">Package</th><th scope="col">Version</th><th scope="col">Manager</th><th scope="col">Image</th></tr></thead>
<tbody>
@for(SearchResult.PackageHit hit : found.hits(SearchResult.PackageHit.class))
<tr>
<th scope="row" class="name">${Shown.name(hit.each().name())}@if(hit.each().source() != null && !hit.each().source().equals(hit.each().name())) <span class="muted">from ${Shown.name(hit.each().source())}</span>@endif</th>
<td class="name version">${Shown.name(hit.each().version())}</td>
<td>${hit.each().manager()}</td>
<td class="name wide" data-label="in"><a href="${PageUrl.version(hit.first().toString()).toString()}">${hit.first().toString()}</a>@if(hit.versions() > 1) and <a class="nowrap" href="${found.all().with("of", hit.key()).toString()}">${found.others(hit.versions())}</a>@endif</td>
</tr>
@endfor
</tbody>
</table>
@else
<table class="cards">
<thead><tr><th scope="col">File</th><th scope="col">Image</th><th scope="col" class="number">Size</th><th scope="col">Modified</th></tr></thead>
<tbody>
@for(SearchResult.FileHit hit : found.hits(SearchResult.FileHit.class))
<tr>
<th scope="row" class="name"><a href="${(found.hasAllVersions() && hit.versions() > 1 ? SearchResultView.history(hit.first()) : SearchResultView.address(hit.first())).toString()}">${Shown.name(NameBytes.decode(hit.first().reference().path()))}@if(hit.first().file().type() == FileType.DIRECTORY)/@endif</a>@if(hit.first().guestPath() == null) <span class="muted">on ${Shown.name(hit.first().partition())}</span>@endif</th>
<td class="name wide" data-label="in"><a href="${PageUrl.of("images", hit.first().image(), hit.first().version()).toString()}">${hit.first().image()}@${hit.first().version()}</a>@if(hit.versions() > 1) and <a class="nowrap" href="${found.all().with("of", hit.key()).toString()}">${found.others(hit.versions())}</a>@endif</td>
<td class="number">@if(hit.first().file().type() == FileType.FILE)${Shown.size(hit.first().file().size())}@endif</td>
<td class="nowrap">${Shown.time(hit.first().file().mtimeSeconds())}</td>
</tr>
@endfor
</tbody>
</table>
@endif
