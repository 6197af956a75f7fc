@import io.intarsia.server.page.PageUrl
@param String image
@param io.intarsia.catalog.PatchAttempt attempt
<a href="${PageUrl.of("images", image, attempt.from()).toString()}">${attempt.from()}</a>@if(attempt.to() != null) → <a href="${PageUrl.of("images", image, attempt.to()).toString()}">${attempt.to()}</a>@endif
