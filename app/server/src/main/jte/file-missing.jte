@import io.intarsia.server.page.*
@param Frame frame
@param FilesHeader head
@param String problem
@template.files(frame = frame, head = head, actions = null, content = @`
<p class="notice name">${Shown.name(problem)}</p>
<p><a href="${head.history().toString()}">Find the versions that have it</a></p>
`)
