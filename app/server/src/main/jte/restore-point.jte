@import io.intarsia.bytes.text.ShellQuoting
@import io.intarsia.server.page.*
@param Frame frame
@param ImageHeader head
@param RestoreSection restore
!{String host = restore.vm() == null || restore.vm().host().isEmpty() ? "the VM's host" : Shown.name(restore.vm().host());}
<section class="panel name" id="restore">
<h2>Restore this backup</h2>
@if(restore.cockpit() != null)
<p><a href="${restore.cockpit().restore(restore.vm())}" rel="noreferrer">Open Cockpit on ${restore.cockpit().host()}</a> and select ${head.image().name() + "@" + head.version()}, or use the command below.</p>
@endif
<nav class="tabs" aria-label="How to restore">
@for(var method : restore.methods())
<a href="${head.of().with("restore", method.key()).toString()}#restore" aria-current="${method == restore.chosen() ? "page" : null}">${method.label}</a>
@endfor
</nav>
@if(restore.chosen() == RestoreSection.Method.COPY)
<p>To copy the disks and start them as a new VM, run this on ${restore.usesServer() ? "any libvirt host" : host}:</p>
@elseif(restore.chosen() == RestoreSection.Method.INSTANT)
<p>To start a new VM that runs from the store, without copying its disks, run this on the store's host:</p>
@else
<p>To overwrite the original VM's disks with this backup, shut the VM down and run this on ${host}:</p>
@endif
<pre class="command">@template.command(text = restore.command())</pre>
@if(restore.usesServer())
<p class="muted">If root has not logged in to this server, first run <kbd>sudo intarsia login ${ShellQuoting.of(frame.server())}</kbd> with a <a href="${PageUrl.of("account").toString()}">token</a>.@if(frame.isLoopback()) That address works only on this host.@endif</p>
@endif
<form class="bar" method="post" action="${head.of("verify").toString()}"><button class="quiet">Verify</button> <a class="button quiet" href="${PageUrl.of("backups", head.image().name()).toString()}">All restore points</a></form>
</section>
