@import io.intarsia.library.history.OutdatedImage
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.OutdatedPage
@import io.intarsia.server.page.Paginated
@param Frame frame
@param Paginated<OutdatedImage> outdated
@param io.intarsia.server.page.NextSteps steps
@template.layout(frame = frame, content = @`
@if(outdated.total() == 0)
<p>None of your images is derived from an outdated version.</p>
@else
<table class="cards">
<thead><tr><th>Image</th><th>Derived from</th><th>Current default</th><th>Next step</th></tr></thead>
<tbody>
@for(OutdatedImage each : outdated.items())
<tr>
<td class="name"><a href="${PageUrl.of("images", each.image()).toString()}">${each.image()}</a></td>
<td class="name" data-label="derived from">${each.base()}@if(each.withdrawn() != null) (${each.withdrawn()} was withdrawn)@endif</td>
<td class="name" data-label="default">${each.newest()} <a class="nowrap" href="${OutdatedPage.changes(each).toString()}">${each.hasHiddenParent() ? "Through an image that you cannot read" : each.waitsFor() == null ? "Changes" : "Must be updated first"}</a></td>
<td class="name wide">@template.next-steps(frame = frame, steps = steps.ofOutdated(each.image()))</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = outdated)
@endif
<p class="muted">To follow this list in a feed reader, <a href="${PageUrl.of("account").toString()}">create a token</a> for the feed.</p>
`)
