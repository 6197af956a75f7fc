@import io.intarsia.library.coverage.Unexamined
@import io.intarsia.server.page.ComparedFile
@import io.intarsia.server.page.ComparedFiles
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@import io.intarsia.server.page.VersionPair
@import java.util.List
@import java.util.Map
@param Frame frame
@param VersionPair sides
@param ComparedFiles files
@param List<Unexamined> unexamined
@template.layout(frame = frame, content = @`
@template.compare-head(sides = sides, current = "files")
@template.unexamined(parts = unexamined)
<p><span class="added">${files.added()} added</span>, <span class="removed">${files.removed()} removed</span>, ${files.changed()} changed
@if(!files.in().isEmpty())
 in <code>${Shown.name(files.in())}</code> · <a href="${sides.address().toString()}">all directories</a>
@endif
@if(files.onlyTimes() > 0)
 <span class="muted">· ${files.onlyTimes()} more differ only in their timestamps</span>
@endif
</p>
@if(!files.below().isEmpty())
<ul class="folders" aria-label="Directories">
@for(Map.Entry<String, Integer> folder : files.below().entrySet())
<li><a href="${sides.address().with("in", folder.getKey()).toString()}">${Shown.name(folder.getKey().substring(files.in().length()))}</a> <span class="muted">${folder.getValue()}</span></li>
@endfor
</ul>
@endif
@if(!files.part().items().isEmpty())
<table class="differences">
<colgroup><col><col class="change"><col class="size"><col class="size"></colgroup>
<thead><tr><th>File</th><th>Change</th><th class="number">Before</th><th class="number">After</th></tr></thead>
@for(Map.Entry<String, List<ComparedFile>> folder : files.folders().entrySet())
<tbody>
<tr class="folder"><th colspan="4" scope="rowgroup">${Shown.name(folder.getKey())}</th></tr>
@for(ComparedFile file : folder.getValue())
<tr class="${file.kind().label()}">
<td class="name">
@if(file.hasLines())
<a href="${sides.lines(file).toString()}">${Shown.name(file.name())}</a>
@else
<a href="${sides.file(file).toString()}">${Shown.name(file.name())}</a>
@endif
</td>
<td>${file.change()}</td>
<td class="number">${file.before() == null ? "" : file.before().size()}</td>
<td class="number">${file.after() == null ? "" : file.after().size()}</td>
</tr>
@endfor
</tbody>
@endfor
</table>
@endif
@template.pager(part = files.part())
`)
