@param String title
@param io.intarsia.library.attempt.EvidenceLog log
@param boolean isOpen
!{String text = log.text();}
@if(!text.isBlank())
<details open="${isOpen}"><summary>${title}</summary><pre class="content" tabindex="0">${io.intarsia.server.page.Shown.text(text)}</pre></details>
@endif
