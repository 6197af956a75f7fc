@import io.intarsia.library.history.VersionSummary
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.Paginated
@import io.intarsia.server.page.Shown
@param Frame frame
@param ImageHeader head
@param Paginated<VersionSummary> versions
@param io.intarsia.server.page.ImageMarks marks
@template.image(frame = frame, head = head, content = @`
@if(versions.items().isEmpty())
<p>No image that you can access is derived from this one.</p>
@else
<table class="cards">
<thead><tr><th scope="col">Image</th><th scope="col">State</th><th scope="col">Derived from</th><th scope="col">Message</th><th scope="col">Checked in</th></tr></thead>
<tbody>
@for(VersionSummary version : versions.items())
<tr>
<th scope="row"><a href="${PageUrl.of("images", version.image(), version.version()).toString()}">${version.image()}@${version.version()}</a></th>
<td class="marks wide">@if(version.isDefault())@template.marks(marks = marks.ofImage(version.image()), page = PageUrl.of("images", version.image()))@else<span class="muted">not the default</span>@endif</td>
<td data-label="from">@if(version.derivedFrom() != null)<a href="${PageUrl.version(version.derivedFrom()).toString()}">${version.derivedFrom()}</a>@endif</td>
<td class="user-text wide">@if(version.message() != null)${Shown.start(version.message())}@endif</td>
<td class="nowrap"><time datetime="${version.created()}">${Shown.time(version.created())}</time></td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = versions)
@endif
`)
