@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@param Frame frame
@template.layout(frame = frame, content = @`
<p>This store lies in a directory of one host, so it needs no nodes. All <a href="${Address.of("live").toString()}">live images</a> are on that host.</p>
`)
