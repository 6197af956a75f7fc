@param String what
<p class="notice" role="status">${what} This page refreshes automatically.</p>
