@import io.intarsia.server.page.Shown
@param String text
<%-- Browsers would otherwise break a line after the dashes of an option. --%>@for(String part : Shown.name(text).splitWithDelimiters("--[a-z-]{1,20}", 0))@if(part.matches("--[a-z-]{1,20}"))<span class="nowrap">${part}</span>@else${part}@endif@endfor