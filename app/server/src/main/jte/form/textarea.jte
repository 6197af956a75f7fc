@import io.intarsia.server.page.Form
@param Form form
@param String name
@param String label
@param String value
@param Integer maxlength = null
@param String placeholder = null
@template.form.field(form = form, name = name, initial = value, control = @`
<label>${label} <textarea name="${name}" maxlength="${maxlength}" placeholder="${placeholder}" aria-describedby="${name}-error" aria-invalid="${form.error(name) == null ? null : "true"}" autofocus="${form.error(name) != null}">${form.show(name, value)}</textarea></label>
`)
