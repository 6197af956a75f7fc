@import io.intarsia.remote.account.Account
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Paginated
@param Frame frame
@param Paginated<Account> accounts
@template.layout(frame = frame, content = @`
@if(accounts.items().isEmpty())
<p>There are no accounts yet. Local users of the server's host do not need one.</p>
@else
<table class="cards">
<thead><tr><th>Name</th><th>Groups</th><th></th></tr></thead>
<tbody>
@for(Account account : accounts.items())
<tr>
<td class="name"><a href="${PageUrl.of("users", account.name()).toString()}">${account.name()}</a></td>
<td class="name">${String.join(", ", account.groups().stream().sorted().toList())}</td>
<td>
@if(account.administrator())
<span class="badge strong">administrator</span>
@endif
@if(account.disabled())
<span class="badge problem">disabled</span>
@endif
@if(account.subject() != null)
<span class="badge">single sign-on</span>
@endif
</td>
</tr>
@endfor
</tbody>
</table>
@endif
@template.pager(part = accounts)
@if(frame.user().administrator())
<h2>Add a user</h2>
<form class="fields" method="post" action="${PageUrl.of("users").toString()}">
@template.form.input(form = frame.form(), name = "name", label = "Name", required = true, maxlength = 100)
@template.form.password(form = frame.form(), name = "password", label = "Password", required = false)
<span class="muted">At least 8 characters. If left blank, the user cannot log in until a password is set.</span>
@template.user-rights(form = frame.form(), groups = "", administrator = false)
<button>Add user</button>
</form>
@endif
`)
