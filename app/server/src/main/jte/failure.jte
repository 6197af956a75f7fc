@import io.intarsia.server.page.PageUrl
@import io.intarsia.remote.protocol.Failure
@import io.intarsia.server.page.Form
@param Failure failure
@param String version = ""
@param Form form = new Form()
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Request failed · Intarsia</title>
<link rel="icon" href="${PageUrl.of("assets", "icon.svg").toString()}">
<link rel="stylesheet" href="${PageUrl.of("assets", "style.css").toString()}">
</head>
<body>
<header class="top">
<nav aria-label="Main"><a class="home" href="${PageUrl.of().toString()}"><img src="${PageUrl.of("assets", "icon.svg").toString()}" alt="" width="20" height="20">Intarsia</a></nav>
</header>
<main id="content">
@if(failure.kind() == Failure.Kind.DAMAGED)
<h1>${version.isEmpty() ? "Stored data" : version} is damaged</h1>
<p class="problem">Run <kbd>${("intarsia verify " + version).strip()}</kbd> to see what is affected. An administrator can try to recover the data with <kbd>intarsia repair</kbd>.</p>
<details><summary>Details</summary><p class="warning">${failure.message()}</p></details>
@else
<h1>Request failed</h1>
<p class="problem">${failure.message()}</p>
@endif
@template.form.left-over(form = form)
@if(failure.kind() == Failure.Kind.UNKNOWN_USER)<p><a href="${PageUrl.of("login").toString()}">Log in</a></p>@endif
<p><a href="${PageUrl.of("images").toString()}">All images</a></p>
</main>
</body>
</html>
