@import io.intarsia.server.live.LiveImageView
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@param Frame frame
@param LiveImageView live
@param String here
@param String key
!{String host = live.image().host() == null ? "" : Shown.name(live.image().host());}
@template.layout(frame = frame, content = @`
@template.live.facts(live = live)
@if(live.offersTakeOver())
@if(live.image().journalBytes() != null)
<p>The live image will resume from its journal on ${Shown.name(here)}, the host of this server. Host ${host} keeps its copy as a renamed live image.</p>
@if(live.image().isJournalInDoubt())
<p class="problem">The database has restarted or failed over since host ${host} confirmed the journal, which may therefore be incomplete. Keep the copy on that host.</p>
@endif
@else
<p>The live image will restart from ${live.baseName()} on ${Shown.name(here)}, the host of this server.</p>
<p class="problem">The VM will lose everything it has written since that version. Those writes remain on host ${host} as a renamed live image, and can be committed there.</p>
@endif
@if(!live.image().gone())
<p>Host ${host} is online. To avoid losing data, run <kbd>intarsia commit ${live.name()} NEW_IMAGE</kbd> there first.</p>
@endif
@template.live.answer(live = live, action = "takeover", label = "Take over", key = key)
<p>From the command line:</p>
<pre class="command">intarsia --store ${frame.server()} takeover ${live.name()}</pre>
<p>To move it to a different host, run this on that host:</p>
<pre class="command">intarsia takeover ${live.name()}</pre>
@else
@if(live.isHere())
<p class="notice">This live image is already on the host of this server.</p>
@elseif(live.isOpen())
<p class="notice">This live image cannot be taken over while it is open on host ${host}. Shut down its VM and commit it there. If that host has just failed, reload this page in 30 seconds.</p>
@else
<p class="notice">This live image was created empty and has never been committed, so only host ${host} has its data. Commit it there first.</p>
@endif
<p><a href="${live.address().toString()}">Back to the live image</a></p>
@endif
`)
