@import io.intarsia.catalog.PatchAttempt
@import io.intarsia.library.attempt.PatchEvidence
@import io.intarsia.library.status.OmissionText
@import io.intarsia.server.page.*
@param Frame frame
@param String image
@param PatchAttempt attempt
@param PatchEvidence evidence = null
!{boolean hasFailed = attempt.result().isFailure();}
@template.layout(frame = frame, content = @`
<p class="name"><span class="${hasFailed ? "badge problem" : "badge"}">${attempt.result().word()}</span> ${Shown.name(attempt.reason())}</p>
<dl class="facts">
@if(attempt.by() != null)<dt>Time</dt><dd>${Shown.time(attempt.by().at().toString())} by ${Shown.name(attempt.by().name())}</dd>@endif
<dt>Version</dt><dd>@template.attempt-versions(image = image, attempt = attempt)</dd>
@if(!attempt.omissions().isEmpty())<dt>Left out</dt><dd class="name">${Shown.name(OmissionText.of(attempt.omissions()))}</dd>@endif
<dt>As JSON</dt><dd><code class="command">${frame.invocation().complete("intarsia show " + image + " --attempt " + attempt.id() + " --json")}</code></dd>
</dl>
@if(evidence == null)
<p>This attempt has no evidence. It changed nothing, or its evidence has been removed.</p>
@else
@for(String note : evidence.notes())<p class="notice">${Shown.name(note)}</p>@endfor
<h2>Logs</h2>
@template.attempt-log(title = "Package manager and --run", log = evidence.output(), isOpen = hasFailed && evidence.console().text().isEmpty())
@template.attempt-log(title = "Test", log = evidence.testOutput(), isOpen = hasFailed)
@template.attempt-log(title = "Console", log = evidence.console(), isOpen = hasFailed && evidence.testOutput().text().isEmpty())
<h2>Advisories</h2>
<p class="muted">An advisory counts once for each source package here. The findings of <code>patch</code> and <code>scan</code>, and the known vulnerabilities on other pages, count it for each installed package, so their numbers can be higher.</p>
@template.attempt-advisories(title = "Fixed", advisories = evidence.fixed())
@template.attempt-advisories(title = "Remaining", advisories = evidence.remaining())
@if(!evidence.newDefaults().isEmpty())
<h2>New default configuration files</h2>
<p class="muted">The image keeps its own configuration files. The packages have put their new ones beside them:</p>
<ul>
@for(String path : evidence.newDefaults())<li class="name"><code>${Shown.name(path)}</code></li>@endfor
</ul>
@endif
@if(!evidence.scriptChanges().isEmpty())
<h2>Changed by scripts</h2>
<p class="muted">The packages' scripts have added, changed or deleted these files:</p>
<ul>
@for(String path : evidence.scriptChanges())<li class="name"><code>${Shown.name(path)}</code></li>@endfor
</ul>
@endif
@if(!evidence.packages().isEmpty())
<h2>Changed packages</h2>
<div class="scroll">
<table>
<thead><tr><th scope="col">Package</th><th scope="col">Before</th><th scope="col">After</th></tr></thead>
<tbody>
@for(var each : evidence.packages())
<tr><th scope="row" class="name">${Shown.name(each.name())}</th><td class="name">${each.from() == null ? "not installed" : Shown.name(each.from())}</td><td class="name">${each.to() == null ? "removed" : Shown.name(each.to())}</td></tr>
@endfor
</tbody>
</table>
</div>
@endif
@endif
<p><a href="${PageUrl.of("attempts", image).toString()}">All attempts to patch ${image}</a></p>
`)
