@import io.intarsia.remote.account.AccessToken
@import io.intarsia.remote.account.Account
@import io.intarsia.remote.account.NewToken
@import io.intarsia.remote.account.TokenRights
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.TokenText
@import java.util.List
@param Frame frame
@param Account account
@param List<AccessToken> tokens
@param NewToken made
@template.layout(frame = frame, content = @`
@if(made != null)
<div class="notice" role="status">
@if(made.token().rights() == TokenRights.FEED)
<p>Give this address to your feed reader. It is shown only now.</p>
<p><code class="secret">${Address.of("feed").with("token", made.secret()).toString()}</code></p>
@else
<p>This is the new token. It is shown only now.</p>
<p><code class="secret">${made.secret()}</code></p>
@endif
</div>
@endif
@if(account == null)
<p>You come as a user of the server's machine, who needs neither password nor tokens here.</p>
@else
<h2>Tokens</h2>
<p class="muted">Programs use a token in place of your password: <code>Authorization: Bearer …</code></p>
@template.tokens(tokens = tokens)
<h3>Create a token</h3>
<form class="fields" method="post" action="${Address.of("account", "tokens").toString()}">
<label>What it is for
<input name="purpose" maxlength="200" required autocomplete="off" placeholder="build server"></label>
<label>It allows to
<select name="rights">
@for(TokenRights rights : TokenRights.values())
<option value="${rights.name()}" selected="${rights == TokenRights.READ}">${TokenText.allows(rights)}</option>
@endfor
</select></label>
<label>Only for these images
<input name="images" maxlength="2000" autocomplete="off" placeholder="all that you may use"></label>
<label>It ends after
<select name="days"><option value="7">a week</option><option value="30" selected>30 days</option><option value="365">a year</option><option value="">never</option></select></label>
<button>Create token</button>
</form>
@if(account.subject() == null)
<h2>Password</h2>
<form class="fields" method="post" action="${Address.of("account", "password").toString()}">
@template.username(name = account.name())
<label>Current password
<input type="password" name="current" required maxlength="1000" autocomplete="current-password"></label>
<label>New password
<input type="password" name="password" required minlength="8" maxlength="1000" autocomplete="new-password"></label>
<button>Change password</button>
</form>
@endif
@endif
`)
