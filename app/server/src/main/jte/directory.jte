@import io.intarsia.server.page.FileRow
@import io.intarsia.server.page.FilesHeader
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@import java.util.List
@param Frame frame
@param FilesHeader head
@param List<FileRow> rows
@param int from
@param String next
@param String problem
@template.files(frame = frame, head = head, actions = @`<a class="button quiet" href="${head.archive().toString()}">Download as tar</a>`, content = @`
@if(head.names().isEmpty() && head.parts().size() > 1)
<nav class="bar" aria-label="File systems"><span class="muted">File systems:</span>
<a href="${head.other("").toString()}" aria-current="${head.part().isEmpty() ? "page" : null}">root</a>
@for(String part : head.parts())
<a href="${head.other(part).toString()}" aria-current="${part.equals(head.part()) ? "page" : null}">${Shown.name(part)}</a>
@endfor
</nav>
@endif
@if(!problem.isEmpty())
<p class="notice">Files may be missing: ${Shown.name(problem)}.</p>
@endif
@if(rows.isEmpty())
<p>This directory is empty.</p>
@else
<table class="cards files">
<thead><tr><th scope="col">Name</th><th scope="col" class="number">Size</th><th scope="col">Mode</th><th scope="col">Owner</th><th scope="col">Modified</th></tr></thead>
<tbody>
@for(FileRow row : rows)
<tr>
<td class="name"><a class="${row.isDirectory() ? "folder" : null}" href="${head.below(row.name()).toString()}">${Shown.name(row.name())}@if(row.isDirectory())/@endif</a>@if(!row.target().isEmpty()) <span class="muted">→ ${row.target()}</span>@endif</td>
<td class="number">${row.size()}</td>
<td><code>${Shown.mode(row.entry().type(), row.entry().mode())}</code></td>
<td class="nowrap" data-label="owner">${row.entry().uid()}:${row.entry().gid()}</td>
<td class="nowrap">${Shown.time(row.entry().mtimeSeconds())}</td>
</tr>
@endfor
</tbody>
</table>
@endif
@if(from > 0 || !next.isEmpty())
<nav class="pager" aria-label="Pages">
@if(from > 0)<a class="button quiet" href="${head.to(head.names().size()).toString()}">First page</a>@endif
@if(!next.isEmpty())<a class="button quiet" rel="next" href="${next}">Next page</a>@endif
</nav>
@endif
`)
