<%-- The options are pairs of a value and its text. --%>
@import java.util.List
@import java.util.Map
@import io.intarsia.server.page.Form
@param Form form
@param String name
@param String label
@param String value
@param List<Map.Entry<String, String>> options
@template.form.field(form = form, name = name, initial = value, control = @`
<label>${label} <select name="${name}" aria-describedby="${name}-error" aria-invalid="${form.error(name) == null ? null : "true"}" autofocus="${form.error(name) != null}">
@for(var option : options)
<option value="${option.getKey()}" selected="${option.getKey().equals(form.show(name, value))}">${option.getValue()}</option>
@endfor
</select></label>
`)
