@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.ProvenancePage
@param Frame frame
@param ImageHeader head
@param java.util.List<ProvenancePage.Item> tree
@template.image(frame = frame, head = head, content = @`
<ul class="family" aria-label="Family tree">
@template.provenance-branch(head = head, items = tree)
</ul>
<p class="muted">An indented version is derived from the one above it. To list every version:</p>
<pre class="command">${frame.invocation().complete("intarsia provenance " + head.image().name() + "@" + head.version() + " --all")}</pre>
`)
