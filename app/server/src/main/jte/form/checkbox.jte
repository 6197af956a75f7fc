@import io.intarsia.server.page.Form
@param Form form
@param String name
@param String label
@param boolean checked = false
@param boolean required = false
!{String value = checked ? "yes" : "";}
@template.form.field(form = form, name = name, initial = value, control = @`
<label class="check"><input type="checkbox" name="${name}" value="yes" checked="${!form.show(name, value).isEmpty()}" required="${required}" aria-describedby="${name}-error" aria-invalid="${form.error(name) == null ? null : "true"}" autofocus="${form.error(name) != null}"> ${label}</label>
`)
