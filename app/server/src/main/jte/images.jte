@import io.intarsia.library.space.SpaceReport
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageRow
@import io.intarsia.server.page.Paginated
@import io.intarsia.server.page.Shown
@param Frame frame
@param Paginated<ImageRow> rows
@param io.intarsia.server.page.ImagesPage.Query query
@param SpaceReport space
@param java.util.Set<String> vms
@param java.util.Map<String, io.intarsia.server.page.ImageOrigin> origins
@param io.intarsia.server.page.ImageMarks marks
@param java.util.List<io.intarsia.library.overview.ImageCondition.Count> counts
!{String label = query.label();}
@template.layout(frame = frame, heading = @`
<div class="title">
<h1>Images</h1>
@if(!label.isEmpty())
<a class="badge strong" href="${PageUrl.of("images").toString()}">${Shown.name(label)} <span aria-hidden="true">×</span><span class="hidden">: show all images</span></a>
@endif
@if(rows.total() > 0)<span class="muted">${Shown.count(rows.total())} @if(query.mark().isEmpty())in all@else with this mark@endif</span>@endif
<a class="end" href="${PageUrl.of("removed").toString()}">Removed versions</a>
@if(rows.total() > 0)<a class="button quiet" href="${PageUrl.of("compare").toString()}">Compare</a>@endif
@if(frame.user().atMost().allowsVersions())<a class="button" href="${PageUrl.of("upload").toString()}">Upload</a>@endif
</div>
`, content = @`
@if(!marks.statuses().isEmpty())@template.mark-filters(query = query, counts = counts, hasCloud = marks.cloud().hasCloud(), offersAll = true)@endif
@if(rows.total() == 0 && label.isEmpty() && query.mark().isEmpty())
@template.first-image(frame = frame)
@elseif(rows.total() == 0)
<p>No image has this ${query.mark().isEmpty() ? "label" : "mark"}.</p>
@else
@template.imagetable(vms = vms, origins = origins, marks = marks, rows = rows.items(), query = query, space = space)
@template.pager(part = rows)
@if(!space.equals(SpaceReport.NONE))<p class="muted">Exclusive is the stored data that no other image uses.@if(space.estimated()) Open the <a href="${PageUrl.of("store").toString()}">Store page</a> to measure sizes that are estimated (~) or missing.@endif</p>@endif
<h2>Command line</h2>
@template.run-command(frame = frame, image = rows.items().size() == 1 ? rows.items().getFirst().image().name() : "IMAGE")
@if(!origins.isEmpty() && frame.user().atMost().allowsVersions())
<p>To download new releases of the images that you checked in from an upstream or a URL:</p>
<pre class="command">intarsia --store ${frame.server()} refresh --all</pre>
@endif
@endif
`)
