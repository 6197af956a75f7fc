@import io.intarsia.server.page.Form
@param Form form
@param String groups
@param boolean administrator
@template.form.input(form = form, name = "groups", label = "Groups (comma-separated)", value = groups, maxlength = 2000)
@template.form.checkbox(form = form, name = "administrator", label = "Administrator: full access to all images", checked = administrator)
