@import io.intarsia.server.page.DerivedImage
@import io.intarsia.server.page.PageUrl
@param io.intarsia.server.page.Frame frame
@param io.intarsia.server.page.ImageHeader head
@param io.intarsia.server.page.Paginated<String> page
@param java.util.List<DerivedImage> images
@param io.intarsia.server.page.ImageMarks marks
@template.image(frame = frame, head = head, content = @`
@if(images.isEmpty())
<p>No image that you can access is derived from this one.</p>
@else
<table class="cards">
<thead><tr><th scope="col">Image</th><th scope="col">State</th><th scope="col">Derived from</th></tr></thead>
<tbody>
@for(DerivedImage image : images)
<tr>
<th scope="row" class="name"><a href="${PageUrl.of("images", image.name()).toString()}">${image.name()}</a></th>
<td class="marks wide">@template.marks(marks = marks.ofImage(image.name()), page = PageUrl.of("images", image.name()))</td>
<td data-label="from">@if(image.base() == null)<span class="muted">only in other versions</span>@elseif(image.base().removed())${image.base().toString()} (removed)@else<a href="${PageUrl.version(image.base().toString()).toString()}">${image.base().toString()}</a>@endif</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = page)
@endif
`)
