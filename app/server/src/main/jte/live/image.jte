@import io.intarsia.server.live.LiveImageView
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@param Frame frame
@param LiveImageView live
@param String defaultImage
@param String key
!{String host = live.image().host() == null ? "" : Shown.name(live.image().host());}
@template.layout(frame = frame, heading = @`
<div class="title">
<h1>${live.name()}</h1>
@template.live.state(live = live)
<span class="muted">live image</span>
</div>
`, content = @`
@if(live.image().gone())
<p class="problem">Host ${host} has sent no heartbeat for at least 30 seconds: it is down or is not serving live images. Data written since the last commit exists only on that host.</p>
@endif
@if(live.record().formerName() != null)
<p class="notice">Another host has taken over ${live.record().formerName()}. This live image holds the data written before the takeover. Commit it to save that data as a version, or discard it.</p>
@endif
@template.live.facts(live = live)
<div class="bar">
@if(!live.isHere() && live.record().formerName() == null)
<a class="${live.image().gone() ? "button" : "button quiet"}" href="${live.address().path("takeover").toString()}">Take over…</a>
@endif
@if(live.readableBase() != null)
<a class="button quiet" href="${PageUrl.of("clone").with("from", live.baseName()).toString()}">Clone backing version…</a>
@endif
<a class="button danger" href="${live.address().path("discard").toString()}">Discard…</a>
</div>

<h2>Commit</h2>
@if(live.isHere())
<form class="fields" method="post" action="${live.address().path("commit").toString()}">
<p>A commit saves the current state of the disk as a new version.@if(live.isOpen()) The VM keeps running, so the version is crash-consistent. For a clean file system, run <kbd>fsfreeze</kbd> in the guest first.@endif</p>
<input type="hidden" name="key" value="${key}">
<input type="hidden" name="seen" value="${live.state().mark()}">
@template.form.input(form = frame.form(), name = "image", label = "Target image", required = defaultImage.isEmpty(), maxlength = 200, placeholder = defaultImage.isEmpty() ? "a new image, or one of yours" : defaultImage)
@if(live.readableBase() != null && !live.record().wasCommitted())<span class="muted">Enter a new name to leave ${live.readableBase().image()} unchanged. If you commit to ${live.readableBase().image()} itself, its new clones start with this disk's changes.</span>@endif
@template.form.input(form = frame.form(), name = "message", label = "Message", maxlength = 400, prose = true)
@template.form.checkbox(form = frame.form(), name = "keep-default", label = "Keep the current default version")
@template.form.checkbox(form = frame.form(), name = "replace", label = "Release it even if it lacks the changes of the current default version")
<button>Commit</button>
</form>
<p>From the command line:</p>
<pre class="command">intarsia --store ${frame.server()} commit ${live.name()} ${defaultImage.isEmpty() ? "IMAGE" : defaultImage}</pre>
@else
<p>The written data is on host ${host}, so this server cannot commit it. Run this command on that host@if(live.image().gone()) when it is back@else (the VM can keep running)@endif:</p>
<pre class="command">intarsia commit ${live.name()} ${defaultImage.isEmpty() ? "IMAGE" : defaultImage}</pre>
@endif

@if(!live.isOpen() && !live.image().gone())
<h2>Run a VM</h2>
@if(frame.user().administrator())
@if(live.image().base() != null)
<p>To boot it and open a shell, run this on @if(host.isEmpty())the store's host@else host ${host}@endif:</p>
<pre class="command">${frame.invocation().complete("intarsia run live/" + live.name())}</pre>
@endif
<p>@if(host.isEmpty())To attach it to your own QEMU on the store's host, run@else A node on host ${host} serves it as <kbd>live/${live.name()}</kbd>. If no node is running, run this on that host@endif:</p>
<pre class="command">${frame.invocation().complete("intarsia nbd live/" + live.name() + " --listen unix:vm.sock")}</pre>
<pre class="command">${frame.invocation().sudo()}qemu-system-x86_64 -m 1G -drive 'file=nbd+unix:///live/${live.name()}?socket=vm.sock,format=raw,if=virtio'</pre>
@else
<p>An administrator can attach it to a VM by running <kbd>intarsia nbd</kbd> on @if(host.isEmpty())the store's host@else host ${host}@endif.</p>
@endif
@endif
`)
