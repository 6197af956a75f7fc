@import io.intarsia.library.history.LogEntry
@import io.intarsia.server.page.Shown
@param java.util.List<LogEntry> entries
@if(entries.isEmpty())
<p class="muted">No activity yet. Check-ins, backups and other changes appear here.</p>
@else
<table class="cards activity">
<thead><tr><th>Change</th><th>Time</th><th>User</th><th>Detail</th></tr></thead>
<tbody>
@for(LogEntry entry : entries)
<tr>
<td class="name"><span class="badge">${Shown.action(entry)}</span> ${entry.image()}${entry.version() == null ? "" : "@" + entry.version()}</td>
<td class="nowrap">${entry.time() == null ? "" : Shown.time(entry.time())}</td>
<td class="name">${entry.user()}</td>
<td class="user-text wide muted">@if(entry.detail() != null)${Shown.start(entry.detail())}@endif</td>
</tr>
@endfor
</tbody>
</table>
@endif
