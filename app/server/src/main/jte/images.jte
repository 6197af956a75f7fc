@import io.intarsia.library.history.ImageSummary
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Part
@import io.intarsia.server.page.Shown
@param Frame frame
@param Part<ImageSummary> images
@param String label
@param boolean isEmpty
@param boolean isByTime
@template.layout(frame = frame, heading = @`
<div class="title">
<h1>Images</h1>
@if(!label.isEmpty())
<a class="badge strong" href="${Address.of("images").toString()}">${Shown.name(label)} <span aria-hidden="true">×</span><span class="hidden">: show all images</span></a>
@endif
@if(!isEmpty)
<span class="muted">${Shown.count(images.total())}, sorted by @if(isByTime)<a href="${Address.of("images").toString()}">name</a> or time@else name or <a href="${Address.of("images").with("sort", "changed").toString()}">time</a>@endif</span>
@endif
</div>
`, content = @`
@if(isEmpty)
@template.first-image(frame = frame)
@elseif(images.items().isEmpty())
<p>No image has this label.</p>
@else
@template.imagetable(images = images.items())
@template.pager(part = images)
@endif
`)
