@import io.intarsia.library.coverage.Unexamined
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.SearchResultView
@import io.intarsia.server.page.Shown
@import io.intarsia.server.search.Kind
@import io.intarsia.server.search.SearchText
@import java.util.List
@param Frame frame
@param SearchText text
@param Kind only
@param String row
@param List<SearchResultView> found
@param List<Unexamined> unexamined
@template.layout(frame = frame, content = @`
@if(!text.hint().isEmpty())
<p class="notice">${text.hint()}</p>
@endif
@if(found.isEmpty())
<p>Enter one of the following in the search field:</p>
<dl class="facts">
<dt>A name</dt><dd><code>nginx</code> finds images, packages, file names and file contents</dd>
<dt>A package</dt><dd><code>openssl&lt;3.0.15</code>, <code>openssl 3.0.11</code></dd>
<dt>A path</dt><dd><code>/etc/hosts</code>, <code>/etc/*.conf</code></dd>
<dt>A SHA-256</dt><dd>of a file or a disk, or a line of <code>sha256sum</code> output</dd>
</dl>
@else
<nav class="tabs" aria-label="Result type">
<a href="${SearchResultView.address(text, null).toString()}" aria-current="${only == null ? "page" : null}">Top results</a>
@for(Kind kind : Kind.values())
@if(kind == only || text.kinds().contains(kind))
<a href="${SearchResultView.address(text, kind).toString()}" aria-current="${kind == only ? "page" : null}">${kind.title()}@for(SearchResultView each : found)@if(each.kind() == kind && row.isEmpty() && each.answer() != null && each.answer().isSearched()) <span class="count">${Shown.count(each.total())}</span>@endif@endfor</a>
@endif
@endfor
</nav>
@if(text.sha256() == null && found.stream().anyMatch(each -> each.kind() == Kind.FILES || each.kind() == Kind.PACKAGES))
<nav class="bar" aria-label="Versions to search"><span class="muted">Packages and file names in:</span>
<a href="${SearchResultView.address(new SearchText(text.typed(), false), only).toString()}" aria-current="${text.allVersions() ? null : "page"}">default versions</a> ·
<a href="${SearchResultView.address(new SearchText(text.typed(), true), only).toString()}" aria-current="${text.allVersions() ? "page" : null}">all versions and older backups</a>
</nav>
@endif
@for(SearchResultView each : found)
@if(each.answer() == null)
<p class="notice" role="status">${each.kind().title()} are still being searched. This page refreshes automatically.</p>
@else
@if(each.total() > 0)
<section class="hits">
@if(only == null)
<h2>${each.kind().title()}</h2>
@elseif(!row.isEmpty())
<h2>${Shown.name(row)} <span class="muted">${Shown.count(each.total())} found</span></h2>
@endif
@template.search-hits(found = each)
@if(only != null)
@template.pager(part = each.part())
@if(each.total() > each.part().total())
<p class="muted">Only the top ${Shown.count(each.part().total())} results are listed. Refine the query to find the others.</p>
@endif
@elseif(each.total() > each.part().total())
<p><a href="${each.all().toString()}">All ${Shown.count(each.total())} ${each.kind() == Kind.WORDS ? "files containing these words" : each.kind().key()}</a></p>
@endif
</section>
@endif
@if(!each.answer().note().isEmpty())
<p class="muted name">${Shown.name(each.answer().note())}</p>
@endif
@endif
@endfor
@if(!SearchResultView.nothing(found).isEmpty())
<p>${SearchResultView.nothing(found)}</p>
@endif
@template.unexamined(parts = unexamined)
@if(text.sha256() != null)
<p class="muted">A SHA-256 search covers all versions that you can read, and the file contents of default versions. A disk is found only after <code>intarsia digest</code> has computed its hash.</p>
@elseif(found.stream().anyMatch(SearchResultView::hasAllVersions))
<p class="muted">This search covers the packages and file names of all versions that you can read, and the file contents of default versions. A file that is in several versions links to its history.</p>
@elseif(only != Kind.IMAGES)
<p class="muted">This search covers the default versions of the images that you can read.@if(text.kinds().contains(Kind.FILES)) To find a deleted file, <a href="${SearchResultView.address(new SearchText(text.typed(), true), Kind.FILES).toString()}">search all versions</a>.@endif</p>
@endif
@endif
`)
