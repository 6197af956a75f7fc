@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.ProvenancePage
@import io.intarsia.server.page.Shown
@param io.intarsia.server.page.ImageHeader head
@param java.util.List<ProvenancePage.Item> items
@for(ProvenancePage.Item item : items)
!{var version = item.row().version(); PageUrl page = item.isDefault() ? PageUrl.of("images", version.image()) : PageUrl.of("images", version.image(), version.version());}
<li class="${item.row().beginsBranch() ? "branch" : null}"><div aria-current="${version.asked() ? "true" : null}">
@if(!version.isVisible())
<span class="muted">not visible</span>
@else
@if(version.removed())<span class="muted">${version.image()}@${version.version()} (removed)</span>@else<a class="name" href="${page.toString()}">${version.image()}@${version.version()}</a>@endif
<time class="muted" datetime="${version.created()}">${Shown.day(version.created())}</time>
@if(item.isDefault())<span class="badge strong">default</span>@endif
@template.marks(marks = item.marks(), page = page)
@endif
</div>
@if(!item.branches().isEmpty() || !item.row().folded().isEmpty())
<ul>
@for(var branch : item.branches())@template.provenance-branch(head = head, items = branch)@endfor
@if(!item.row().folded().isEmpty())
<li class="branch folded"><div><a href="${ProvenancePage.foldedAddress(head, item.row()).toString()}">${item.row().folded()}</a></div></li>
@endif
</ul>
@endif
</li>
@endfor
