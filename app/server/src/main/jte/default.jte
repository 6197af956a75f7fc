@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Shown
@param io.intarsia.server.page.Frame frame
@param io.intarsia.server.page.ImageHeader head
@param io.intarsia.server.page.DefaultPage page
@param java.util.List<io.intarsia.server.page.Mark> marks
@param boolean isStale
!{var change = page.change(); String name = head.image().name(); String version = change.version().toString();}
@template.image(frame = frame, head = head, content = @`
<h2>${page.action()}?</h2>
@if(isStale)
<p class="problem" role="alert">Nothing was changed, because the image or something that depends on it has changed since you opened this page. Review it again.</p>
@endif
@if(page.objection() != null)
<p class="problem">${version} ${Shown.name(page.objection())}.</p>
@endif
@template.state(frame = frame, marks = marks)
<h3>What will change</h3>
<ul>
@if(change.from() != head.version())
<li>${name} will refer to ${version} instead of ${name}@${change.from()}. <a href="${PageUrl.of("compare", name, change.from(), name, head.version()).toString()}">Compare them</a></li>
@endif
@if(change.isRollback())
<li>${page.withdrawn()} will be withdrawn. Until you undo this or give <code>--retry</code>, <code>patch</code> keeps the withdrawn package versions out.</li>
@endif
@if(change.pins())
<li>${name} will be pinned to ${version}, so new versions are held back, except those that <code>patch</code> releases. You can end the pin on the image's page.</li>
@else
<li>The pin that the rollback set will end, so new versions become the default again.</li>
@endif
</ul>
<h3>Derived images</h3>
@if(page.derived().isEmpty())
<p>No image that you can access is derived from this one.</p>
@else
<ul>
@for(var image : page.derived())
<li><a href="${PageUrl.of("images", image.name()).toString()}">${image.name()}</a> ${page.effectOn(image)}</li>
@endfor
@if(page.derivedCount() > page.derived().size())
<li><a href="${PageUrl.of("images", name, "derived").toString()}">${Shown.count(page.derivedCount() - page.derived().size())} more</a></li>
@endif
</ul>
@endif
<h3>Publications</h3>
@if(page.publications().isEmpty() && page.offer() == null)
<p>No publication is affected.</p>
@else
<ul>
@for(var publication : page.publications())
<li>${page.effectOn(publication)}</li>
@endfor
@if(page.offer() != null)
<li>OpenStack offers ${name}@${page.offer().version()} as a ${page.offer().visibility()} image, and follows the default version.</li>
@endif
</ul>
@endif
<form class="bar" method="post" action="${head.of("default").toString()}">
<input type="hidden" name="seen" value="${page.digest()}">
<button class="${change.isRollback() || page.objection() != null ? "danger" : null}">${page.action()}</button>
<a class="button quiet" href="${head.of().toString()}">Cancel</a>
</form>
`)
