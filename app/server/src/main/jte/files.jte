@import gg.jte.Content
@import io.intarsia.server.page.FilesHeader
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@param Frame frame
@param FilesHeader head
@param Content actions
@param Content content
@template.image(frame = frame, head = head.image(), content = @`
@if(head.versions().size() > 1)
<form class="bar">
<select name="version" aria-label="Version">
@for(var each : head.choices())
<option value="${each.version()}" selected="${each.version() == head.image().version()}">Version ${each.version()} · ${Shown.time(each.created())}</option>
@endfor
</select>
@if(!head.part().isEmpty())<input type="hidden" name="part" value="${head.part()}">@endif
<button class="quiet">Go</button>
</form>
@endif
<div class="bar">
<nav class="path" aria-label="Path"><a href="${head.image().of().toString()}">Version ${head.image().version()}</a><span>:</span>@if(!head.part().isEmpty())<a href="${head.to(0).toString()}">${Shown.name(head.part())}</a><span>:</span>@endif<a href="${head.to(0).toString()}" title="Root directory">/</a>@for(int i = 0; i < head.names().size(); i++)@if(i > 0)<span>/</span>@endif<a href="${head.to(i + 1).toString()}" aria-current="${i + 1 == head.names().size() ? "page" : null}">${Shown.name(head.names().get(i))}</a>@endfor</nav>
<span class="end"><a class="button quiet" href="${head.history().toString()}">History</a> ${actions}</span>
</div>
@template.unexamined(parts = head.unexamined())
${content}
`)
