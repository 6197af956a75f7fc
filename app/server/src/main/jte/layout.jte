@import gg.jte.Content
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Navigation
@param Frame frame
@param Content content
@param Content heading = null
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${frame.title()} · Intarsia</title>
<link rel="icon" href="${PageUrl.of("assets", "icon.svg").toString()}">
<link rel="stylesheet" href="${PageUrl.of("assets", "style.css").toString()}">
<link rel="stylesheet" href="${PageUrl.of("assets", "tools.css").toString()}">
</head>
<body>
<a class="skip" href="#content">Skip to content</a>
<header class="top">
<nav aria-label="Main">
<a class="home" href="${PageUrl.of().toString()}" aria-current="${frame.path().equals("/") ? "true" : null}"><img src="${PageUrl.of("assets", "icon.svg").toString()}" alt="" width="20" height="20"><span>Intarsia</span></a>
@for(Navigation.Link link : Navigation.of(frame))
<a href="${link.address().toString()}" aria-current="${link.holds(frame) ? "true" : null}">${link.label()}</a>
@endfor
</nav>
<form class="search" role="search" action="${PageUrl.of("search").toString()}">
<input type="search" name="q" value="${frame.search()}" aria-label="Search all images" placeholder="Images, packages, files…" maxlength="200">
<button class="quiet">Search</button>
</form>
<span class="user"><a href="${PageUrl.of("account").toString()}">${frame.user().name()}</a> · <a href="${PageUrl.of("logout").toString()}">Log out</a></span>
</header>
<main id="content">
@if(heading != null)
${heading}
@else
<h1>${frame.title()}</h1>
@endif
@template.form.error(form = frame.form())
${content}
@template.form.left-over(form = frame.form())
</main>
<footer>Intarsia ${frame.version()} · <a href="${PageUrl.of("manual", "docs", "README.md").toString()}">Manual</a></footer>
</body>
</html>
