<%-- Tells password managers which account the password belongs to. --%>
@param String name
<input class="hidden" type="text" name="username" value="${name}" autocomplete="username" aria-label="User" tabindex="-1" readonly>
