@import io.intarsia.server.page.MarkFilter
@import io.intarsia.server.page.Shown
@param io.intarsia.server.page.ImagesPage.Query query
@param java.util.List<MarkFilter.Count> counts
@param boolean hasCloud
@param boolean offersAll = false
<nav class="bar filters" aria-label="Images by state">
@if(offersAll)<a href="${query.withMark("").address().toString()}" aria-current="${query.mark().isEmpty() ? "true" : null}">all</a>@endif
@for(MarkFilter.Count count : counts)
<a href="${query.withMark(count.filter().key()).address().toString()}" aria-current="${query.mark().equals(count.filter().key()) ? "true" : null}">${count.filter().label} <span class="count">${Shown.count(count.images())}</span></a>
@endfor
@if(hasCloud)<a href="${query.withMark(MarkFilter.CLOUD).address().toString()}" aria-current="${query.mark().equals(MarkFilter.CLOUD) ? "true" : null}">in the cloud</a>@endif
</nav>
