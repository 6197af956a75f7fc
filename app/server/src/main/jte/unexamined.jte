@import io.intarsia.library.coverage.Unexamined
@import io.intarsia.server.page.Shown
@import java.util.List
@param List<Unexamined> parts
@for(Unexamined part : parts.subList(0, Math.min(5, parts.size())))
  <p class="notice">${Shown.name(part.text())}</p>
@endfor
@if(parts.size() > 5)
  <details class="notice">
    <summary>${Shown.count(parts.size() - 5)} more not examined</summary>
    @for(Unexamined part : parts.subList(5, Math.min(500, parts.size())))
      <p>${Shown.name(part.text())}</p>
    @endfor
  </details>
@endif
