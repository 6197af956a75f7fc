@import io.intarsia.bytes.SizeText
@import io.intarsia.server.page.Address
@import io.intarsia.server.page.MaintenanceTask
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ShownJob
@import io.intarsia.server.page.StoreState
@import java.util.List
@param Frame frame
@param StoreState store
@param List<ShownJob> running
@param List<ShownJob> failed
@param List<MaintenanceTask> care
@param String key
@template.layout(frame = frame, content = @`
@if(!store.damaged().isEmpty() || store.damagedPacks() > 0)
<div class="problem" role="alert">
@if(store.damaged().isEmpty())
<p>Damaged packs: ${store.damagedPacks()}. No version is affected.</p>
@else
<p><a href="${Address.of().with("kind", "damage").toString()}">Damaged versions</a>: ${store.damaged().size()}.</p>
@endif
<p>Run <code>intarsia verify</code> for details, and <code>intarsia repair</code> to recover the data where possible.</p>
</div>
@endif
<div class="tiles">
<div class="panel"><b>${SizeText.of(store.stats().storedBytes())}</b> stored for ${store.stats().images()} ${store.stats().images() == 1 ? "image" : "images"} with ${store.stats().versions()} ${store.stats().versions() == 1 ? "version" : "versions"}</div>
<div class="panel"><b>${store.savedPercent()} %</b> saved on ${SizeText.of(store.stats().virtualBytes())} of virtual disks</div>
@if(store.room() != null)
<div class="panel"><b>${SizeText.of(store.room().freeBytes())}</b> free of ${SizeText.of(store.room().totalBytes())}</div>
@endif
<div class="panel">
@if(store.room() == null || store.room().full() == null)
<b>${SizeText.of(store.growth().bytesPerDay())}</b> growth per day${store.room() == null ? "" : ": enough space for years"}
@else
<b>${store.room().full().toString()}</b> estimated full, at ${SizeText.of(store.growth().bytesPerDay())} per day
@endif
</div>
</div>
<h2>Space savings</h2>
@template.bars(bars = store.saved(), label = "Sizes of disks, data and store")
<h2>Added per week</h2>
@template.weeks(growth = store.growth())
<h2>Largest images</h2>
@template.bars(bars = store.largest(), label = "Space used by each image")
@if(store.space().estimated())
<p class="muted">The store has changed since it was last measured. Run <code>intarsia stats</code> to update these figures.</p>
@endif
<h2>Maintenance</h2>
<table class="cards">
<thead><tr><th>Task</th><th>Last run</th><th><span class="hidden">Actions</span></th></tr></thead>
<tbody>
@for(MaintenanceTask each : care)
<tr>
<td><code>${each.kind()}</code> <span class="muted">${each.what()}</span></td>
<td>
@if(each.last() == null)
<span class="muted">none recorded</span>
@else
<a href="${each.last().address().toString()}">${each.last().begun()}</a> @template.job-state(job = each.last())
@endif
</td>
<td><form method="post" action="${Address.of("store", each.kind()).toString()}"><input type="hidden" name="key" value="${key + each.kind()}"><button class="quiet">Run ${each.kind()}</button></form></td>
</tr>
@endfor
</tbody>
</table>
@if(!running.isEmpty())
<h2>Running jobs</h2>
@template.job-table(jobs = running)
@endif
@if(!failed.isEmpty())
<h2>Failed jobs</h2>
@template.job-table(jobs = failed)
@endif
<p><a href="${Address.of("jobs").toString()}">All jobs</a> · <a href="${Address.of("findings").toString()}">Scan findings</a> · <a href="${Address.of("notifications").toString()}">Notifications</a></p>
`)
