@import io.intarsia.server.page.Form
@param Form form
@param String name
@param String label
@param String value = ""
@param String type = "text"
@param boolean required = false
@param Integer maxlength = null
@param String placeholder = null
@param String list = null
@param String autocomplete = "off"
@param boolean prose = false
@param boolean isFirst = false
@template.form.field(form = form, name = name, initial = value, control = @`
<label>${label} <input type="${type}" name="${name}" value="${form.show(name, value)}" required="${required}" maxlength="${maxlength}" placeholder="${placeholder}" list="${list}" autocomplete="${autocomplete}" autocapitalize="${prose ? null : "none"}" spellcheck="${prose ? null : "false"}" aria-describedby="${name}-error" aria-invalid="${form.error(name) == null ? null : "true"}" autofocus="${form.error(name) != null || (isFirst && form.text(name).isEmpty())}"></label>
`)
