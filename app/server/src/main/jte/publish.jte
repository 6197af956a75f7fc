@import io.intarsia.command.report.PublishReport
@import io.intarsia.library.publish.PublishService
@import io.intarsia.library.view.VersionDetails
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.Shown
@import io.intarsia.server.page.JobView
@import java.util.List
@import java.util.Map
@param Frame frame
@param ImageHeader head
@param VersionDetails details
@param List<PublishService.Publication> publications
@param PublishService.Published secret
@param PublishService.Published open
@param JobView job
@param boolean disabled
@param String key
!{String unpublish = PageUrl.of("images", head.image().name(), "unpublish").toString();}
!{var shown = secret != null ? secret : open;}
@template.image(frame = frame, head = head, content = @`
@if(job != null && (!job.job().isFinished() || job.job().error() != null))<p class="notice" role="status"><a href="${job.address().toString()}">Publishing</a> @template.job-state(job = job)</p>@endif
@if(secret != null)<div class="notice" role="status">Copy your secret link now. It will not be shown again.<pre class="command">${PublishReport.page(frame.server(), secret)}</pre></div>@endif
@if(disabled)<p class="notice" role="status">An administrator has disabled publishing. All publications and links are suspended until <code>intarsia publish --enable</code>.</p>@endif
@if(publications.isEmpty())
<p>This image is not published. Its owner can let anyone download it without a login, also with Proxmox VE, OpenTofu, Packer and KubeVirt.</p>
@else
<table class="cards">
<thead><tr><th scope="col">Access</th><th scope="col">Versions</th><th scope="col">Expires</th><th scope="col"><span class="hidden">Action</span></th></tr></thead>
<tbody>
@for(var each : publications)
<tr>
<th scope="row">@if(each.link() == null)Public@else Secret link <code>${each.link()}</code>@endif@if(disabled) <span class="badge problem">suspended</span>@endif</th>
<td data-label="versions">@for(int number : each.versions())<a href="${PageUrl.of("images", each.image(), number, "publish").toString()}">${number}</a> @endfor@if(each.followsDefault())and later defaults@endif</td>
<td data-label="expires">${each.expires() == null ? "never" : Shown.time(each.expires().getEpochSecond())}</td>
<td>@if(head.mayPublish())<form method="post" action="${unpublish}">@if(each.link() != null)<button class="danger" name="link" value="${each.link()}">Revoke</button>@else<button class="danger" name="public" value="${each.followsDefault() ? "default" : each.versions().getFirst().toString()}">Unpublish</button>@endif</form>@endif</td>
</tr>
@endfor
</tbody>
</table>
@if(head.mayPublish() && publications.size() > 1)<form class="bar" method="post" action="${unpublish}"><button class="danger">Unpublish all</button> <span class="muted">Ends all publications and links of this image.</span></form>@endif
@endif
@if(shown != null)
<h2>Use version ${shown.version()}</h2>
!{String page = PublishReport.page(frame.server(), shown);}
<h3>Download page, to send to others</h3><pre class="command"><a href="${page}">${page}</a></pre>
@template.recipes(published = shown, recipes = PublishReport.recipes(frame.server(), shown))
@endif
@if(head.mayPublish() && !disabled && (job == null || job.job().isFinished()))
<h2>Publish version ${head.version()}</h2>
<form class="fields" method="post" action="${head.of("publish").toString()}">
<p>A published disk reveals all its files, including keys.@if(details.file() != null) Unless it contains deleted data, the original file is published too, and may hold more than the disk.@endif</p>
@template.form.select(form = frame.form(), name = "days", label = "Who can download", value = "7", options = List.of(Map.entry("public", "Anyone"), Map.entry("1", "Secret link for 1 day"), Map.entry("7", "Secret link for 7 days"), Map.entry("30", "Secret link for 30 days"), Map.entry("0", "Secret link that never expires")))
@if(details.summary().isDefault())@template.form.checkbox(form = frame.form(), name = "follow", label = "Include all later default versions")@endif
@if(details.disks().getFirst().target() != null)@template.form.checkbox(form = frame.form(), name = "backups", label = "This is a VM backup. I understand that it may hold passwords, keys and personal data.", required = true)@endif
<input type="hidden" name="key" value="${key}"><button>Publish</button>
</form>
@endif
`)
