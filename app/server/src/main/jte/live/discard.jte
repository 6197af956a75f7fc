@import io.intarsia.server.live.ShownLive
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@param Frame frame
@param ShownLive live
@param String key
!{String host = live.image().host() == null ? "" : Shown.name(live.image().host());}
@template.layout(frame = frame, content = @`
@template.live.facts(live = live)
@if(live.offersDiscard())
@if(!live.isHere())
<p class="problem">All that was written on host ${host} since the last commit is lost for good, also if that host comes back. This server does not know how much that is.</p>
@elseif(live.image().writtenBytes() > 0)
<p class="problem">The ${Shown.size(live.image().writtenBytes())} that were written and not committed are lost for good. To keep them, <a href="${live.address().toString()}">commit</a> first.</p>
@else
<p>It holds no data of its own: only the live image goes.</p>
@endif
<p>All versions stay.</p>
@template.live.answer(live = live, action = "discard", label = "Discard", key = key)
<p>With the command line:</p>
<pre class="command">intarsia --store ${frame.server()} discard ${live.name()}</pre>
@else
@if(live.isHere())
<p class="notice">It cannot be discarded while it is open. Shut down its VM, then look again.</p>
<pre class="command">intarsia --store ${frame.server()} discard ${live.name()}</pre>
@else
<p class="notice">Only host ${host} can discard it, as long as that host answers.@if(live.isOpen()) Shut down its VM first.@endif Run this there:</p>
<pre class="command">intarsia discard ${live.name()}</pre>
@endif
<p><a href="${live.address().toString()}">Back to the live image</a></p>
@endif
`)
