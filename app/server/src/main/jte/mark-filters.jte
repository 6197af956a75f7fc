@import io.intarsia.library.overview.ImageCondition
@import io.intarsia.server.page.Shown
@param io.intarsia.server.page.ImagesPage.Query query
@param java.util.List<ImageCondition.Count> counts
@param boolean hasCloud
@param boolean offersAll = false
<nav class="bar filters" aria-label="Images by state">
@if(offersAll)<a href="${query.withMark("").address().toString()}" aria-current="${query.mark().isEmpty() ? "true" : null}">all</a>@endif
@for(ImageCondition.Count count : counts)
<a href="${query.withMark(count.condition().key()).address().toString()}" aria-current="${query.mark().equals(count.condition().key()) ? "true" : null}">${count.condition().label} <span class="count">${Shown.count(count.images())}</span></a>
@endfor
@if(hasCloud)<a href="${query.withMark(io.intarsia.server.page.ImagesPage.CLOUD).address().toString()}" aria-current="${query.mark().equals(io.intarsia.server.page.ImagesPage.CLOUD) ? "true" : null}">in the cloud</a>@endif
</nav>
