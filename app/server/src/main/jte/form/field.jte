<%-- A control with its error. Without an initial value, its input is never shown again. --%>
@import gg.jte.Content
@import io.intarsia.server.page.Form
@param Form form
@param String name
@param String initial
@param Content control
<div class="field">
${control}
@if(initial != null)<input type="hidden" name="${Form.INITIAL + name}" value="${form.initial(name, initial)}">@endif
<span class="field-error" id="${name}-error">${form.error(name)}</span>
</div>
