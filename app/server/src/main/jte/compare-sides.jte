@import io.intarsia.server.page.VersionPair
@param io.intarsia.server.page.Frame frame
@param VersionPair sides
@param String path
@param String part
@template.layout(frame = frame, content = @`
@template.compare-head(sides = sides, current = "")
<p>This path is not a regular file in both versions, so it has no lines to compare.</p>
<div class="bar">
@for(var version : java.util.List.of(sides.before(), sides.after()))
!{var address = VersionPair.page(version).path("files" + path);}
<a class="button quiet" href="${(part.isEmpty() ? address : address.with("part", part)).toString()}">Open it in ${version.reference().toString()}</a>
@endfor
</div>
`)
