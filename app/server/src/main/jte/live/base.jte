@import io.intarsia.server.live.ShownLive
@import io.intarsia.server.page.Address
@param ShownLive live
@if(live.readableBase() != null)
<a href="${Address.version(live.baseName()).toString()}">${live.baseName()}</a>
@else
<span class="muted">${live.record().base() == null ? "an empty disk" : live.baseName()}</span>
@endif
