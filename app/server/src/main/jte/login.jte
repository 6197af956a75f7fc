@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.LoginForm
@param LoginForm page
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${page.title()} · Intarsia</title>
<link rel="icon" href="${PageUrl.of("assets", "icon.svg").toString()}">
<link rel="stylesheet" href="${PageUrl.of("assets", "style.css").toString()}">
</head>
<body>
<header class="top">
<nav aria-label="Main"><a class="home" href="${PageUrl.of().toString()}"><img src="${PageUrl.of("assets", "icon.svg").toString()}" alt="" width="20" height="20">Intarsia</a></nav>
</header>
<main id="content">
<h1>${page.title()}</h1>
@template.form.error(form = page.form())
@if(page.kind() == LoginForm.Kind.LOG_OUT)
<form method="post" action="${PageUrl.of("logout").toString()}">
<p><button autofocus>Log out</button></p>
</form>
@else
@if(page.kind() == LoginForm.Kind.FIRST_ACCOUNT)
<p>You are logged in as an administrator. Create an account to log in again without a new link.</p>
@endif
<form class="fields" method="post" action="${page.action()}">
<input type="hidden" name="to" value="${page.to()}">
@template.form.input(form = page.form(), name = "name", label = "User name", value = page.name(), required = true, maxlength = 100, autocomplete = "username", isFirst = true)
@if(page.kind() == LoginForm.Kind.FIRST_ACCOUNT)
@template.form.password(form = page.form(), name = "password", label = "Password (at least 8 characters)")
<div class="bar"><button>Create account</button> <a href="${PageUrl.of().toString()}">Not now</a></div>
@else
@template.form.password(form = page.form(), name = "password", label = "Password", autocomplete = "current-password")
<button>Log in</button>
@endif
</form>
@if(page.issuer() != null)
<p><a href="${page.issuer()}">Log in with your organization's account</a></p>
@endif
@endif
</main>
</body>
</html>
