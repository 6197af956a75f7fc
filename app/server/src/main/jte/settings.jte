@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.LabelLines
@import java.util.Objects
@param Frame frame
@param ImageHeader head
!{String name = head.image().name();}
!{var details = head.image().details();}
@template.image(frame = frame, head = head, content = @`
<form class="fields" method="post" action="${PageUrl.of("images", name, "describe").toString()}">
@template.form.textarea(form = frame.form(), name = "description", label = "Description", value = Objects.requireNonNullElse(details.description(), ""), maxlength = 4000)
@template.form.textarea(form = frame.form(), name = "labels", label = "Labels (one per line)", value = LabelLines.of(details.labels()), placeholder = "team=web")
<button>Save</button>
</form>
<h2>Lock</h2>
@if(head.image().locked())
<form class="fields" method="post" action="${PageUrl.of("images", name, "unlock").toString()}">
<p>This image is locked: versions cannot be added or removed.@if(details.lock() != null) Locked by ${details.lock().holder()}@if(details.lock().reason() != null): ${details.lock().reason()}@endif@endif</p>
<button class="quiet">Unlock</button>
</form>
@else
<form class="fields" method="post" action="${PageUrl.of("images", name, "lock").toString()}">
<p>While an image is locked, versions cannot be added or removed.</p>
@template.form.input(form = frame.form(), name = "reason", label = "Reason", maxlength = 400, placeholder = "upgrade until Friday", prose = true)
@template.form.checkbox(form = frame.form(), name = "mine", label = "Still allow me to add versions")
<button class="quiet">Lock</button>
</form>
@endif
@if(head.mayAdminister())
<h2>Name</h2>
<form class="fields" method="post" action="${PageUrl.of("images", name, "rename").toString()}">
@template.form.input(form = frame.form(), name = "name", label = "New name", value = name, required = true, maxlength = 200)
<button class="quiet">Rename</button>
</form>
@endif
`)
