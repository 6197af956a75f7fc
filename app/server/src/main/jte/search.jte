@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.SearchFound
@import io.intarsia.server.page.Shown
@import io.intarsia.server.search.Kind
@import io.intarsia.server.search.SearchText
@import java.util.List
@param Frame frame
@param SearchText text
@param Kind only
@param String row
@param List<SearchFound> found
@template.layout(frame = frame, content = @`
@if(!text.hint().isEmpty())
<p class="notice">${text.hint()}</p>
@endif
@if(found.isEmpty())
<p>Type into the field above:</p>
<dl class="facts">
<dt>A name</dt><dd><code>nginx</code> finds images, packages, files, and words in files</dd>
<dt>A package</dt><dd><code>openssl&lt;3.0.15</code>, <code>openssl 3.0.11</code></dd>
<dt>A path</dt><dd><code>/etc/hosts</code>, <code>/etc/*.conf</code></dd>
<dt>A SHA-256</dt><dd>of a file or a disk, or a line of <code>sha256sum</code></dd>
</dl>
@else
<nav class="tabs" aria-label="What to find">
<a href="${Address.of("search").with("q", text.typed()).toString()}" aria-current="${only == null ? "page" : null}">Best</a>
@for(Kind kind : Kind.values())
@if(kind == only || text.kinds().contains(kind))
<a href="${SearchFound.address(text, kind).toString()}" aria-current="${kind == only ? "page" : null}">${kind.title()}@for(SearchFound each : found)@if(each.kind() == kind && row.isEmpty() && each.answer() != null && each.answer().isSearched()) <span class="count">${Shown.count(each.total())}</span>@endif@endfor</a>
@endif
@endfor
</nav>
@for(SearchFound each : found)
@if(each.answer() == null)
<p class="notice" role="status">${each.kind().title()} are still being searched. The page looks again by itself.</p>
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
<p class="muted">These pages have the best ${Shown.count(each.part().total())}. Type more to find the others.</p>
@endif
@elseif(each.total() > each.part().total())
<p><a href="${each.all().toString()}">All ${Shown.count(each.total())} ${each.kind() == Kind.WORDS ? "files with these words" : each.kind().key()}</a></p>
@endif
</section>
@endif
@if(!each.answer().note().isEmpty())
<p class="muted name">${Shown.name(each.answer().note())}</p>
@endif
@endif
@endfor
@if(!SearchFound.nothing(found).isEmpty())
<p>${SearchFound.nothing(found)}</p>
@endif
@if(text.sha256() != null)
<p class="muted">This SHA-256 is looked for in all versions that you may read, and as a word in default versions. That of a disk is known once <code>intarsia digest</code> has computed it.</p>
@elseif(only != Kind.IMAGES)
<p class="muted">This search covers the default versions of the images that you may read. <code>intarsia search</code> covers all versions.</p>
@endif
@endif
`)
