<%-- The style sheet hides this if a field shows the message. --%>
@import io.intarsia.server.page.Form
@param Form form
@if(form.error() != null)<p class="problem form-error" role="alert">${form.error()}</p>@endif
