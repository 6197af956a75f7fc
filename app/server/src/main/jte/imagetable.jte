@import io.intarsia.library.history.ImageSummary
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Shown
@import java.util.List
@import java.util.Map
@param List<ImageSummary> images
<table class="cards">
<thead><tr><th scope="col">Name</th><th scope="col">Labels</th><th scope="col">Version</th><th scope="col" class="number">Size</th><th scope="col">Updated</th><th scope="col">Owner</th></tr></thead>
<tbody>
@for(ImageSummary image : images)
<tr>
<th scope="row" class="name"><a href="${Address.of("images", image.name()).toString()}">${image.name()}</a>
@if(image.locked()) <span class="badge strong">locked</span>@endif
@if(!image.damagedVersions().isEmpty()) <span class="badge problem">damaged</span>@endif
@if(image.details().description() != null)<div class="muted clip">${image.details().description()}</div>@endif
</th>
<td class="labels">@for(Map.Entry<String, String> label : image.details().labels().entrySet())<a class="badge" href="${Address.of("images").with("label", label.getKey() + "=" + label.getValue()).toString()}">${Shown.name(label.getKey())}@if(!label.getValue().isEmpty())=${Shown.name(label.getValue())}@endif</a> @endfor</td>
<td data-label="version"><a href="${Address.of("images", image.name(), image.defaultVersion()).toString()}">${image.defaultVersion()}</a></td>
<td class="number">${Shown.size(image.virtualBytes())}</td>
<td class="nowrap"><time datetime="${image.created()}">${Shown.time(image.created())}</time></td>
<td data-label="owner">${image.owner()}</td>
</tr>
@endfor
</tbody>
</table>
