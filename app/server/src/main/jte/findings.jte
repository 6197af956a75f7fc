@import io.intarsia.command.notify.Alert
@import io.intarsia.library.scan.ScanFindings
@import io.intarsia.server.alert.AlertRules
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Paginated
@import io.intarsia.server.page.Shown
@import java.util.Set
@param Frame frame
@param Paginated<ScanFindings> findings
@param Set<String> writable
@param boolean isAll
@param io.intarsia.server.page.NextSteps steps
@template.layout(frame = frame, content = @`
@if(findings.total() == 0)
<p>There are no scan findings. To check the packages of all default versions against security advisories, run:</p>
<pre class="command">intarsia --store ${frame.server()} scan --all --default-only</pre>
@else
<table class="cards">
<thead><tr><th scope="col">Findings</th><th scope="col">Scanned</th><th scope="col"><span class="hidden">Actions</span></th></tr></thead>
<tbody>
@for(ScanFindings each : findings.items())
!{Alert line = AlertRules.of(each);}
<tr>
<td class="name"><a href="${PageUrl.of("images", each.image(), each.version(), each.scanner().isEmpty() ? "packages" : "files").toString()}">${line.subject()}</a> ${Shown.name(line.text())}@if(each.isAccepted()) <span class="badge">accepted</span>@endif
<div class="step"><span class="muted">${each.scanner().equals(ScanFindings.FEED_CHECK) ? "To check again" : "To list them"}:</span> <code class="command">@template.command(text = frame.invocation().complete(line.command()))</code></div>
@template.next-steps(frame = frame, steps = steps.of(each))</td>
<td class="nowrap" data-label="scanned">${Shown.time(each.time().toString())}</td>
<td>@if(writable.contains(each.image()))<form method="post" action="${PageUrl.of("findings", each.image()).toString()}"><input type="hidden" name="findings" value="${each.key()}"><input type="hidden" name="accepted" value="${each.isAccepted() ? "no" : "yes"}"><input type="hidden" name="back" value="${isAll ? "all" : "image"}"><button class="quiet">${each.isAccepted() ? "Reopen" : "Accept"}</button></form>@endif</td>
</tr>
@endfor
</tbody>
</table>
@template.pager(part = findings)
<p class="muted">Accepted findings are hidden from the start page until a scan finds something new in the same image.</p>
@endif
@if(!isAll)
<p><a href="${PageUrl.of("findings").toString()}">Findings in all images</a></p>
@endif
`)
