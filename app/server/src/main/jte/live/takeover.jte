@import io.intarsia.server.live.ShownLive
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@param Frame frame
@param ShownLive live
@param String here
@param String key
!{String host = live.image().host() == null ? "" : Shown.name(live.image().host());}
@template.layout(frame = frame, content = @`
@template.live.facts(live = live)
@if(live.offersTakeOver())
<p>It goes on from ${live.baseName()} on ${Shown.name(here)}, the host of this server.</p>
<p class="problem">The VM loses all that it wrote since that version. Those writes stay on host ${host}, as a live image with another name, and can be committed there.</p>
@if(!live.image().gone())
<p>Host ${host} answers. To lose nothing, run <kbd>intarsia commit ${live.name()}</kbd> there first.</p>
@endif
@template.live.answer(live = live, action = "takeover", label = "Take over", key = key)
<p>With the command line:</p>
<pre class="command">intarsia --store ${frame.server()} takeover ${live.name()}</pre>
<p>To go on with it on another host, run this on that one:</p>
<pre class="command">intarsia takeover ${live.name()}</pre>
@else
@if(live.isHere())
<p class="notice">It is on the host of this server already.</p>
@elseif(live.isOpen())
<p class="notice">It cannot be taken over while it is open on host ${host}. Shut down its VM and commit there. If that host has just died, look again in 30 seconds.</p>
@else
<p class="notice">It began empty and was never committed, so only host ${host} has its data. Commit it there first.</p>
@endif
<p><a href="${live.address().toString()}">Back to the live image</a></p>
@endif
`)
