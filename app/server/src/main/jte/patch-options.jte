@import io.intarsia.command.report.OptionsReport
@import io.intarsia.library.status.ImageOptions
@import io.intarsia.server.page.PageUrl
@param ImageOptions options
@if(!options.entries().isEmpty())
<section class="panel" id="patch-options">
<h2>Saved options for patching</h2>
<ul>
@for(ImageOptions.Entry entry : options.entries())
<li><code class="user-text">${OptionsReport.argument(entry.option())}</code>
@if(entry.from() != null)<span class="muted">from <a href="${PageUrl.of("images", entry.from()).toString()}">${entry.from()}</a></span>
@elseif(entry.isInherited())<span class="muted">from ${OptionsReport.origin(entry)}</span>@endif
@if(entry.option().kind().hasDocuments())@for(String document : entry.option().values())<details><summary>Contents</summary><pre class="user-text">${document}</pre></details>@endfor@endif
</li>
@endfor
</ul>
</section>
@endif
