@import io.intarsia.server.page.Mark
@import io.intarsia.server.page.Shown
@param io.intarsia.server.page.Frame frame
@param java.util.List<Mark> marks
@if(!marks.isEmpty())
<section class="panel" aria-label="State">
<dl class="state">
@for(Mark mark : marks)
<div id="${mark.anchor()}">
<dt><span class="${mark.cssClass()}">${Shown.name(mark.text())}</span></dt>
<dd>${Shown.name(mark.detail())}
@if(mark.by() != null)<span class="muted">Recorded by ${Shown.name(mark.by().name())}, <time class="nowrap" datetime="${mark.by().at().toString()}">${Shown.time(mark.by().at().toString())}</time>.</span>@endif
@template.next-steps(frame = frame, steps = mark.steps())
</dd>
</div>
@endfor
</dl>
</section>
@endif
