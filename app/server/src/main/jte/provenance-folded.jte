@param io.intarsia.server.page.Frame frame
@param io.intarsia.server.page.ImageHeader head
@param io.intarsia.server.page.Paginated<io.intarsia.library.history.ProvenanceNode> page
@param java.util.List<io.intarsia.server.page.ProvenancePage.Item> items
@template.image(frame = frame, head = head, content = @`
<h2>${frame.title()}</h2>
<ul class="family" aria-label="Folded versions">
@template.provenance-branch(head = head, items = items)
</ul>
@template.pager(part = page)
<p><a href="${io.intarsia.server.page.PageUrl.of("provenance", head.image().name(), head.version()).toString()}">Back to the family tree</a></p>
`)
