<%-- Must follow all fields of the page. --%>
@import io.intarsia.server.page.Form
@param Form form
@if(!form.leftOver().isEmpty())
<h2>Your input was not saved</h2>
<dl class="facts">
@for(var field : form.leftOver().entrySet())
<dt>${field.getKey()}</dt><dd class="user-text">${field.getValue()}</dd>
@endfor
</dl>
@endif
