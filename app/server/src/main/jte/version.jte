@import io.intarsia.library.coverage.Unexamined
@import io.intarsia.library.view.VersionDetails
@import io.intarsia.packages.InstalledSoftware
@import io.intarsia.remote.download.Origin
@import io.intarsia.server.page.VersionDownloads
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.ImageHeader
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Shown
@import java.util.List
@param Frame frame
@param ImageHeader head
@param VersionDetails details
@param InstalledSoftware software
@param VersionDownloads downloads
@param String before
@param List<io.intarsia.server.page.Mark> marks
@param io.intarsia.server.page.RestoreSection restore
@param List<Unexamined> unexamined
!{String reference = details.summary().image() + "@" + details.summary().version();}
!{var system = software == null ? null : software.system();}
@template.image(frame = frame, head = head, content = @`
<div class="title">
<h2>Version ${details.summary().version()}</h2>
@if(details.summary().isDefault())<span class="badge strong">default</span>@endif
@if(details.summary().isProtected())<span class="badge strong">protected</span>@endif
<span class="muted"><time datetime="${details.summary().created()}">${Shown.time(details.summary().created())}</time>@if(details.summary().author() != null) by ${details.summary().author()}@endif</span>
</div>
@if(details.summary().lost() > 0)
<p class="problem">This version is damaged: ${details.summary().lost()} chunks are lost. An administrator can try to recover them with <kbd>${frame.invocation().complete("intarsia repair")}</kbd>.</p>
@endif
@if(details.summary().message() != null)
<p class="user-text">${details.summary().message()}</p>
@endif
@template.state(frame = frame, marks = marks)
<div class="bar">
<a class="button quiet" href="${head.of("files").toString()}">Browse files</a>
@if(head.mayClone())
<a class="button quiet" href="${PageUrl.of("clone").with("from", reference).toString()}">Create a live image…</a>
@endif
@if(before != null)
<a class="button quiet" href="${PageUrl.of("compare", before.substring(0, before.indexOf('@')), before.substring(before.indexOf('@') + 1), details.summary().image(), details.summary().version()).toString()}">Changes since ${before}</a>
@endif
!{var step = details.summary().status().patchStep();}
@if(head.mayWrite() && step != null && step.inputs() != null)
<a class="button quiet" href="${PageUrl.of("attempts", head.image().name(), step.inputs().attempt()).toString()}">Patch log</a>
@endif
@if(head.mayWrite() && (!details.summary().isDefault() || details.summary().status().state().wasNeverReleased()))
<a class="button quiet" href="${head.of("default").toString()}">Set as default…</a>
@endif
@if(head.mayAdminister())
<form method="post" action="${head.of(details.summary().isProtected() ? "unprotect" : "protect").toString()}"><button class="quiet" title="A protected version is exempt from retention and cannot be removed">${details.summary().isProtected() ? "Unprotect" : "Protect"}</button></form>
@endif
@if(head.mayAdminister() && !head.image().locked() && !details.summary().isProtected())
<a class="button danger" href="${head.of("remove").toString()}">Remove…</a>
@endif
</div>
@if(restore != null)@template.restore-point(frame = frame, head = head, restore = restore)@endif
@if(downloads != null)@template.downloads(downloads = downloads)@endif
<dl class="facts">
@if(system != null)
<dt>Operating system</dt><dd>${Shown.name(system.name())}@if(system.architecture() != null), ${Shown.name(system.architecture())}@endif</dd>
@if(system.boot() != null)<dt>Boot mode</dt><dd>${system.boot().replace("bios", "BIOS").replace("uefi", "UEFI").replace("+", " and ")}</dd>@endif
@if(!system.kernels().isEmpty())<dt>Kernel</dt><dd>${Shown.name(String.join(", ", system.kernels()))}</dd>@endif
@if(system.hostname() != null)<dt>Host name</dt><dd>${Shown.name(system.hostname())}</dd>@endif
@endif
<dt>Packages</dt><dd>@if(software == null)counting…@else<a href="${head.of("packages").toString()}">${Shown.count(software.packages().size())}</a>@endif</dd>
<dt>Size</dt><dd>${Shown.size(details.summary().virtualBytes())}, of which ${Shown.size(details.summary().dataBytes())} is data</dd>
<dt>New data</dt><dd>${Shown.size(details.summary().newBytes())}, stored as ${Shown.size(details.summary().storedBytes())}</dd>
@if(details.summary().derivedFrom() != null)
<dt>Derived from</dt><dd><a href="${PageUrl.version(details.summary().derivedFrom()).toString()}">${details.summary().derivedFrom()}</a></dd>
@endif
<dt>Source format</dt><dd>${details.format()}</dd>
@if(details.droppedBytes() > 0)<dt>Stored as zeros</dt><dd>${Shown.size(details.droppedBytes())}, as requested at check-in</dd>@endif
</dl>
@template.unexamined(parts = unexamined)
@for(String note : Origin.otherNotes(details.notes()))<p class="notice">${Shown.name(note)}</p>@endfor
@for(String part : details.leftOut())<p class="notice">Not stored: ${Shown.name(part)}</p>@endfor

<h2>Disks</h2>
@for(VersionDetails.DiskDetails disk : details.disks())
<div class="scroll">
<table>
<caption>${disk.label()}: ${Shown.size(disk.virtualBytes())}, @if(disk.scheme().equals("none"))no partition table@else${disk.scheme().toUpperCase(java.util.Locale.ROOT)}@endif</caption>
<thead><tr><th scope="col">Partition</th><th scope="col">File system</th><th scope="col">Label</th><th scope="col" class="number">Size</th><th scope="col" class="number">Files</th></tr></thead>
<tbody>
@for(VersionDetails.PartitionDetails part : disk.partitions())
<tr>
<th scope="row">@if(part.filesystem() != null && part.filesystem().understood())<a href="${(part.root() ? head.of("files") : head.of("files").with("part", part.name())).toString()}">${Shown.name(part.name())}</a>@else${Shown.name(part.name())}@endif @if(part.root())<span class="badge">root</span>@endif</th>
<td>@if(part.filesystem() != null)${Shown.name(part.filesystem().type())}@endif@if(part.problem() != null) <span class="muted">${Shown.name(part.problem())}</span>@endif</td>
<td>@if(part.filesystem() != null && part.filesystem().label() != null)${Shown.name(part.filesystem().label())}@elseif(part.label() != null)${Shown.name(part.label())}@endif</td>
<td class="number">${Shown.size(part.length())}</td>
<td class="number">@if(part.filesystem() != null && part.filesystem().understood())${Shown.count(part.filesystem().files())}@endif</td>
</tr>
@endfor
</tbody>
</table>
</div>
@for(String problem : disk.problems())<p class="notice">${Shown.name(problem)}</p>@endfor
@endfor

<details class="other-commands" open="${restore == null}">
<summary><h2>${restore == null ? "Command line" : "Other commands"}</h2></summary>
<p class="muted">Click a command to select it. Commands with this server's URL need <kbd>intarsia login ${frame.server()}</kbd> first, with a <a href="${PageUrl.of("account").toString()}">token</a>.@if(frame.isLoopback()) That address works only on this host.@endif</p>
@template.run-command(frame = frame, image = reference)
<p>Check out to a file:</p>
<pre class="command">intarsia --store ${frame.server()} checkout ${reference} ${details.summary().image()}.qcow2 --format qcow2</pre>
<p>Create an instant, writable clone:</p>
<pre class="command">intarsia --store ${frame.server()} clone ${reference} my-${details.summary().image()}</pre>
@if(head.user().administrator())
<p>Export to QEMU over NBD, on the store's host:</p>
<pre class="command">${frame.invocation().complete("intarsia nbd --listen unix:/tmp/nbd.sock")}</pre>
<pre class="command">${frame.invocation().sudo()}qemu-img info 'nbd+unix:///${reference}?socket=/tmp/nbd.sock'</pre>
@endif
</details>
`)
