@import io.intarsia.command.report.PublishReport
@import io.intarsia.library.publish.PublishService
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.VersionDownloads
@import java.util.List
@param PublishService.Published published
@param List<PublishReport.Recipe> recipes
@if(published.disks().contains(VersionDownloads.UNKNOWN_CHECKSUM))<p>Replace CHECKSUM with the value in <a href="${PageUrl.of("files", published.name(), published.version(), "SHA256SUMS").toString()}">SHA256SUMS</a>, which is computed on first use.</p>@endif
@for(var recipe : recipes)
<h3>${recipe.title()}</h3><pre class="command">${recipe.lines()}</pre>
@endfor
