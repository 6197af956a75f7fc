@import io.intarsia.catalog.PatchAttempt
@import io.intarsia.server.page.*
@param Frame frame
@param String image
@param Paginated<PatchAttempt> attempts
@param java.util.List<String> withEvidence
@template.layout(frame = frame, content = @`
@if(attempts.total() == 0)
<p>There are no attempts to show. Only users who may write to an image see its attempts.</p>
@else
<table class="cards">
<thead><tr><th scope="col">Time</th><th scope="col">Version</th><th scope="col">Result</th><th scope="col">Evidence</th></tr></thead>
<tbody>
@for(PatchAttempt attempt : attempts.items())
<tr>
<th scope="row" class="nowrap"><a href="${PageUrl.of("attempts", image, attempt.id()).toString()}">${attempt.by() == null ? attempt.id() : Shown.time(attempt.by().at().toString())}</a></th>
<td class="nowrap" data-label="version">@template.attempt-versions(image = image, attempt = attempt)</td>
<td class="name wide"><span class="${attempt.result().isFailure() ? "badge problem" : "badge"}">${attempt.result().word()}</span> ${Shown.name(attempt.reason())}</td>
<td data-label="evidence">${withEvidence.contains(attempt.id()) ? "yes" : "no"}</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = attempts)
@endif
<p><a href="${PageUrl.of("images", image).toString()}">Versions of ${image}</a></p>
`)
