@param String what
<p class="notice" role="status">${what} This takes longer than a second. The page looks again by itself.</p>
