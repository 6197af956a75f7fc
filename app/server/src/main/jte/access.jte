@import io.intarsia.catalog.AccessRight
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHead
@import java.util.Locale
@import java.util.Map
@param Frame frame
@param ImageHead head
!{String name = head.image().name();}
@template.image(frame = frame, head = head, content = @`
<table>
<thead><tr><th scope="col">Who</th><th scope="col">Right</th><th scope="col"><span class="hidden">Change</span></th></tr></thead>
<tbody>
<tr><th scope="row">${head.image().owner()}</th><td>owner</td><td></td></tr>
@for(Map.Entry<String, AccessRight> grant : head.image().details().access().entrySet())
<tr><th scope="row" class="name">${grant.getKey()}</th><td>${grant.getValue().name().toLowerCase(Locale.ROOT)}</td>
<td class="number">
@if(head.mayAdminister())
<form method="post" action="${Address.of("images", name, "access").toString()}"><input type="hidden" name="who" value="${grant.getKey()}"><input type="hidden" name="right" value="none"><button class="danger" aria-label="${"Take the right from " + grant.getKey()}">Take away</button></form>
@endif
</td></tr>
@endfor
</tbody>
</table>
@if(head.mayAdminister())
<h2>Give a right</h2>
<form class="fields" method="post" action="${Address.of("images", name, "access").toString()}">
<label>User, @group or @everybody <input name="who" required maxlength="200" autocapitalize="off" spellcheck="false"></label>
<label>Right <select name="right">
<option value="read">read: check out, look inside, clone</option>
<option value="write">write: also add versions, describe, lock</option>
<option value="admin">admin: also remove, rename, give rights</option>
</select></label>
<button>Give</button>
</form>
<h2>Owner</h2>
<form class="fields" method="post" action="${Address.of("images", name, "owner").toString()}">
<label>New owner <input name="owner" required maxlength="200" autocapitalize="off" spellcheck="false"></label>
<button class="danger">Hand the image on</button>
</form>
@endif
`)
