@import io.intarsia.server.page.Frame
@param Frame frame
@param String html
@template.layout(frame = frame, heading = @``, content = @`
<article class="manual">$unsafe{html}</article>
`)
