@import io.intarsia.library.history.VersionSummary
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.VersionDownloads
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.ImageMarks
@import io.intarsia.server.page.Paginated
@import io.intarsia.server.page.Shown
@param Frame frame
@param ImageHeader head
@param Paginated<VersionSummary> versions
@param ImageMarks marks
@param java.util.List<VersionSummary> all
@param java.util.Map<Integer, io.intarsia.server.page.VersionChanges> changes
@param VersionDownloads downloads
@param io.intarsia.server.page.ImageOrigin origin
@param io.intarsia.library.status.ImageOptions options
@template.image(frame = frame, head = head, content = @`
@template.state(frame = frame, marks = marks.ofImage(head.image().name()))
<section class="panel" id="refresh">
<h2>@if(origin == null)Run@else Run and refresh@endif</h2>
@template.run-command(frame = frame, image = head.image().name())
@if(origin != null)
<p>This image ${origin.text()}.@if(head.mayWrite()) To store a new release if there is one, run this as the user who checked it in:@endif</p>
@if(head.mayWrite())<pre class="command">intarsia --store ${frame.server()} refresh ${head.image().name()}</pre>@endif
@endif
</section>
@template.patch-options(options = options)
@if(downloads != null)@template.downloads(downloads = downloads)@endif
<table class="cards">
<thead><tr><th scope="col">Version</th><th scope="col">State</th><th scope="col">Changes</th><th scope="col">Checked in</th><th scope="col">Author</th><th scope="col" class="number">Size</th><th scope="col" class="number">New data</th><th scope="col">Derived from</th></tr></thead>
<tbody>
@for(VersionSummary version : versions.items())
<tr>
<th scope="row" class="nowrap"><a href="${PageUrl.of("images", version.image(), version.version()).toString()}"><span class="hidden">Version </span>${version.version()}</a>
@if(version.isDefault()) <span class="badge strong">default</span>@endif
@if(version.isProtected()) <span class="badge strong">protected</span>@endif
@if(version.lost() > 0) <span class="badge problem">damaged</span>@endif
</th>
<td class="marks wide">@template.marks(marks = marks.ofVersion(version, all), page = PageUrl.of("images", version.image(), version.version()))</td>
!{var change = changes.get(version.version());}
<td class="name wide">@if(change != null)<div><a href="${change.address().toString()}">${change.packages().isEmpty() ? "Changes" : change.packages()} since ${change.since().toString()}</a></div>@endif@if(version.message() != null)${Shown.start(version.message())}@endif</td>
<td class="nowrap"><time datetime="${version.created()}">${Shown.time(version.created())}</time></td>
<td data-label="by">@if(version.author() != null)${version.author()}@endif</td>
<td class="number">${Shown.size(version.virtualBytes())}</td>
<td class="number" data-label="new">${Shown.size(version.newBytes())}</td>
<td data-label="from">@if(version.derivedFrom() != null)<a href="${PageUrl.version(version.derivedFrom()).toString()}">${version.derivedFrom()}</a>@endif</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = versions)
<p><a href="${PageUrl.of("removed").with("image", head.image().name()).toString()}">Removed versions</a>@if(head.mayWrite()) · <a href="${PageUrl.of("attempts", head.image().name()).toString()}">Attempts to patch it</a>@endif</p>
`)
