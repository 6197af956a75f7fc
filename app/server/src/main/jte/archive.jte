@import io.intarsia.library.extract.ExtractPreview
@import io.intarsia.server.page.FilesHeader
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@param Frame frame
@param FilesHeader head
@param ExtractPreview preview
@template.files(frame = frame, head = head, actions = @``, content = @`
<h2>Download as tar</h2>
@if(preview == null)
@template.later(what = "The size of the archive is being calculated.")
@elseif(preview.refusal() != null)
<p class="notice">This directory cannot be downloaded: ${Shown.name(preview.refusal())}.</p>
@else
@if(!preview.warnings().isEmpty())
<div class="notice">The archive will be incomplete:
<ul>
@for(String warning : preview.warnings())
<li class="name">${Shown.name(warning)}</li>
@endfor
</ul>
</div>
@endif
<p><a class="button" href="${head.raw().toString()}" download>Download ${Shown.size(preview.archiveBytes())}</a></p>
@endif
`)
