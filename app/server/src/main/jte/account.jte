@import io.intarsia.remote.account.AccessToken
@import io.intarsia.remote.account.Account
@import io.intarsia.remote.account.NewToken
@import io.intarsia.remote.account.TokenRights
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.TokenText
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param Account account
@param List<AccessToken> tokens
@param NewToken made
@template.layout(frame = frame, content = @`
@if(made != null)
<div class="notice" role="status">
@if(made.token().rights() == TokenRights.FEED)
<p>Add this URL to your feed reader. It will not be shown again.</p>
<p><code class="secret">${frame.absolute(PageUrl.of("feed").with("token", made.secret()))}</code></p>
@else
<p>Copy your new token now. It will not be shown again.</p>
<p><code class="secret">${made.secret()}</code></p>
@endif
</div>
@endif
@if(account == null)
<p>You are logged in as a local user of the server's host, so you need no password or tokens.</p>
@else
<h2>Tokens</h2>
<p class="muted">Programs authenticate with a token instead of your password: <code>Authorization: Bearer …</code></p>
@template.tokens(tokens = tokens)
<h3>Create a token</h3>
<form class="fields" method="post" action="${PageUrl.of("account", "tokens").toString()}">
@template.form.input(form = frame.form(), name = "purpose", label = "Purpose", required = true, maxlength = 200, placeholder = "build server", prose = true)
@template.form.select(form = frame.form(), name = "rights", label = "Permissions", value = TokenRights.READ.name(), options = Stream.of(TokenRights.values()).map(rights -> Map.entry(rights.name(), TokenText.allows(rights))).toList())
@template.form.input(form = frame.form(), name = "images", label = "Limit to these images", maxlength = 2000, placeholder = "all images you can access")
@template.form.select(form = frame.form(), name = "days", label = "Expires after", value = "30", options = List.of(Map.entry("7", "7 days"), Map.entry("30", "30 days"), Map.entry("365", "1 year"), Map.entry("never", "never")))
<button>Create token</button>
</form>
@if(account.subject() == null)
<h2>Password</h2>
<form class="fields" method="post" action="${PageUrl.of("account", "password").toString()}">
@template.username(name = account.name())
@template.form.password(form = frame.form(), name = "current", label = "Current password", autocomplete = "current-password")
@template.form.password(form = frame.form(), name = "password", label = "New password (at least 8 characters)")
<button>Change password</button>
</form>
@endif
@endif
`)
