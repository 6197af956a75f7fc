@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import java.util.Locale
@import java.util.List
@import java.util.Map
@param Frame frame
@param ImageHeader head
!{String name = head.image().name();}
@template.image(frame = frame, head = head, content = @`
<table>
<thead><tr><th scope="col">User or group</th><th scope="col">Permission</th><th scope="col"><span class="hidden">Actions</span></th></tr></thead>
<tbody>
<tr><th scope="row">${head.image().owner()}</th><td>owner</td><td></td></tr>
@for(var grant : head.image().details().access().entrySet())
<tr><th scope="row" class="name">${grant.getKey()}</th><td>${grant.getValue().name().toLowerCase(Locale.ROOT)}</td>
<td class="number">
@if(head.mayAdminister())
<form method="post" action="${PageUrl.of("images", name, "access").toString()}"><input type="hidden" name="who" value="${grant.getKey()}"><input type="hidden" name="right" value="none"><button class="danger" aria-label="${"Revoke the permission of " + grant.getKey()}">Revoke</button></form>
@endif
</td></tr>
@endfor
</tbody>
</table>
@if(head.mayAdminister())
<h2>Grant a permission</h2>
<form class="fields" method="post" action="${PageUrl.of("images", name, "access").toString()}">
@template.form.input(form = frame.form(), name = "who", label = "User, @group or @everybody", required = true, maxlength = 200)
@if(frame.form().error("who") != null)@template.form.checkbox(form = frame.form(), name = "force-who", label = "Use this name even if it does not exist yet")@endif
@template.form.select(form = frame.form(), name = "right", label = "Permission", value = "read", options = List.of(Map.entry("read", "read: check out, browse, clone"), Map.entry("write", "write: also add versions, describe, lock"), Map.entry("admin", "admin: also remove, rename, manage permissions")))
<button>Grant</button>
</form>
<h2>Owner</h2>
<form class="fields" method="post" action="${PageUrl.of("images", name, "owner").toString()}">
@template.form.input(form = frame.form(), name = "owner", label = "New owner", required = true, maxlength = 200)
@if(frame.form().error("owner") != null)@template.form.checkbox(form = frame.form(), name = "force-owner", label = "Use this name even if it does not exist yet")@endif
<button class="danger">Transfer ownership</button>
</form>
@endif
`)
