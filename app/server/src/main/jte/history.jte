@import io.intarsia.formats.filesystem.FileType
@import io.intarsia.library.history.VersionSummary
@import io.intarsia.server.page.*
@param Frame frame
@param FilesHeader head
@param Paginated<VersionSummary> versions
@param java.util.List<HistoryRow> rows
@template.image(frame = frame, head = head.image(), content = @`
<h2>History of ${Shown.name((head.part().isEmpty() ? "/" : head.part() + ":/") + head.path())}</h2>
@if(rows == null)
@template.later(what = "The versions are being read.")
@else
<div class="scroll"><table class="cards history">
<thead><tr><th scope="col">Versions</th><th scope="col">State</th><th scope="col">Checked in</th><th scope="col" class="number">Size</th><th scope="col">Modified</th><th scope="col">Actions</th></tr></thead>
<tbody>
@for(HistoryRow row : rows)
!{FileRow file = row.file(); int newest = row.newest().version(); boolean isRange = row.oldest().version() != newest;}
<tr>
<th scope="row" class="nowrap">${isRange ? "Versions " + row.oldest().version() + " to " + newest : "Version " + newest}</th>
<td class="name"><span class="${file == null ? "badge nowrap" : "badge strong nowrap"}">${row.label()}</span>@if(!row.reason().isEmpty())<div class="warning">${Shown.name(row.reason())}</div>@elseif(file != null && !file.target().isEmpty()) <span class="muted">→ ${file.target()}</span>@endif</td>
<td class="wide"><span class="nowrap"><time>${Shown.time(row.oldest().created())}</time></span>@if(isRange) <span class="nowrap">to <time>${Shown.time(row.newest().created())}</time></span>@endif</td>
<td class="number">@if(file != null)${file.size()}@endif</td>
<td class="nowrap" data-label="modified">@if(file != null)<time>${Shown.time(file.entry().mtimeSeconds())}</time>@endif</td>
<td class="nowrap wide">@if(file != null)<a href="${head.inVersion(newest, "files").toString()}">View</a>@if(file.isDirectory()) · <a href="${head.archive(newest).toString()}">Download</a>@elseif(file.entry().type() == FileType.FILE) · <a href="${head.inVersion(newest, "raw").toString()}" download>Download</a>@endif@endif</td>
</tr>
@endfor
</tbody>
</table></div>
@if(versions.next() != null)<p class="muted">Older versions are on the next page.</p>@endif
@template.pager(part = versions)
<script src="${PageUrl.of("assets", "times.js").toString()}" defer></script>
@endif
`)
