<%-- lets password managers know whose password it is --%>
@param String name
<input class="hidden" type="text" name="username" value="${name}" autocomplete="username" aria-label="User" tabindex="-1" readonly>
