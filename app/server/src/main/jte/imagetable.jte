@import io.intarsia.library.space.SpaceReport
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.ImageRow
@import io.intarsia.server.page.Shown
@import java.util.List
@param List<ImageRow> rows
@param io.intarsia.server.page.ImagesPage.Query query = null
@param SpaceReport space = io.intarsia.library.space.SpaceReport.NONE
@param java.util.Set<String> vms = java.util.Set.of()
@param java.util.Map<String, io.intarsia.server.page.ImageOrigin> origins = java.util.Map.of()
@param io.intarsia.server.page.ImageMarks marks = null
!{String sort = query == null ? null : query.sort().isEmpty() ? "name" : query.sort();}
<table class="cards${sort == null ? "" : " sortable"}">
@if(sort == null)
<thead><tr><th scope="col">Name</th><th scope="col">Version</th><th scope="col" class="number">Size</th><th scope="col">Changed</th><th scope="col">Owner</th></tr></thead>
@else
<thead><tr>
@for(String heading : List.of("Name", "State", "System", "Version", "Size", "Exclusive", "Published", "Changed", "Owner"))
!{String key = heading.toLowerCase(java.util.Locale.ROOT);}
@if(!key.equals("exclusive") || !space.equals(SpaceReport.NONE))<th scope="col" class="${key.matches("size|exclusive") ? "number" : null}" aria-sort="${!sort.matches("-?" + key) ? null : key.matches("name|system|owner") == key.equals(sort) ? "ascending" : "descending"}"><a href="${query.withSort(key.equals(sort) ? "-" + key : key).address().toString()}">${heading}</a></th>@endif
@endfor
</tr></thead>
@endif
<tbody>
@for(ImageRow row : rows)
!{var image = row.image();}
<tr>
<th scope="row" class="name"><a href="${PageUrl.of("images", image.name()).toString()}">${image.name()}</a>
@if(vms.contains(image.name())) <a class="badge strong" href="${PageUrl.of("backups", image.name()).toString()}">VM backup</a>@endif
@if(origins.containsKey(image.name())) <a class="badge" href="${PageUrl.of("images", image.name()).toString()}#refresh">${origins.get(image.name()).text()}</a>@endif
@if(image.locked()) <span class="badge strong">locked</span>@endif
@if(!image.damagedVersions().isEmpty()) <span class="badge problem">damaged</span>@endif
@for(var tag : image.details().labels().entrySet())<a class="badge" href="${PageUrl.of("images").with("label", tag.getKey() + "=" + tag.getValue()).toString()}">${Shown.name(tag.getKey())}@if(!tag.getValue().isEmpty())=${Shown.name(tag.getValue())}@endif</a> @endfor
@if(image.details().description() != null)<div class="muted clip">${image.details().description()}</div>@endif
</th>
@if(sort != null)<td class="marks wide">@template.marks(marks = marks.ofImage(image.name()), page = PageUrl.of("images", image.name()))</td>
<td class="name wide system">${Shown.name(row.system())}</td>@endif
<td data-label="version"><a href="${PageUrl.of("images", image.name(), image.defaultVersion()).toString()}">${image.defaultVersion()}</a></td>
<td class="number">${Shown.size(image.virtualBytes())}</td>
@if(!space.equals(SpaceReport.NONE))<td class="number" data-label="exclusive">@if(row.exclusiveBytes() < 0)–@else${space.estimated() ? "~" : ""}${Shown.size(row.exclusiveBytes())}@endif</td>@endif
@if(sort != null)<td>@if(!row.published().isEmpty())<a class="badge strong nowrap" href="${PageUrl.of("images", image.name(), "default", "publish").toString()}">${row.published()}</a>@endif</td>@endif
<td class="nowrap"><time datetime="${image.created()}" title="${Shown.time(image.created())}">${Shown.day(image.created())}</time></td>
<td data-label="owner">${image.owner()}</td>
</tr>
@endfor
</tbody>
</table>
