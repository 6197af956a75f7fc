@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHead
@param Frame frame
@param ImageHead head
@template.image(frame = frame, head = head, content = @`
<h2>Remove version ${head.version()}?</h2>
<p>It cannot be checked out or looked into any more. Images that were made from it stay whole. Its number is not used again.</p>
@if(head.image().versions() == 1)
<p class="problem">This is the only version: the image leaves all lists with it.</p>
@endif
<form class="bar" method="post" action="${head.of("remove").toString()}">
<button class="danger">Remove version ${head.version()}</button>
<a class="button quiet" href="${head.of().toString()}">Keep it</a>
</form>
`)
