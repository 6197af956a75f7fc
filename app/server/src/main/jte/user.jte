@import io.intarsia.remote.account.AccessToken
@import io.intarsia.remote.account.Account
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import java.util.List
@param Frame frame
@param Account account
@param List<AccessToken> tokens
!{String address = PageUrl.of("users", account.name()).toString();}
@template.layout(frame = frame, content = @`
<form class="fields" method="post" action="${address}">
@template.user-rights(form = frame.form(), groups = String.join(", ", account.groups().stream().sorted().toList()), administrator = account.administrator())
@template.form.checkbox(form = frame.form(), name = "disabled", label = "Disabled: cannot log in or use tokens", checked = account.disabled())
<button>Save</button>
</form>
@if(account.subject() == null)
<h2>Password</h2>
<form class="fields" method="post" action="${address + "/password"}">
@template.username(name = account.name())
@template.form.password(form = frame.form(), name = "password", label = "New password (at least 8 characters)")
<button class="quiet">Set password</button>
</form>
@endif
<h2>Tokens</h2>
@template.tokens(tokens = tokens)
<h2>Remove</h2>
<details>
<summary>Remove this account</summary>
<p>The account's tokens are revoked. Images owned by ${account.name()} are kept, and administrators can transfer them to other users.</p>
<form method="post" action="${address + "/remove"}"><button class="danger">Remove ${account.name()}</button></form>
</details>
<p><a href="${PageUrl.of("users").toString()}">All users</a></p>
`)
