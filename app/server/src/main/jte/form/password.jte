@import io.intarsia.server.page.Form
@param Form form
@param String name
@param String label
@param boolean required = true
@param String autocomplete = "new-password"
@param String placeholder = null
@template.form.field(form = form, name = name, initial = null, control = @`
<label>${label} <input type="password" name="${name}" required="${required}" maxlength="1000" placeholder="${placeholder}" autocomplete="${autocomplete}" aria-describedby="${name}-error" aria-invalid="${form.error(name) == null ? null : "true"}" autofocus="${form.error(name) != null}"></label>
`)
