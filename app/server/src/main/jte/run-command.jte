@import io.intarsia.bytes.text.ShellQuoting
@import io.intarsia.server.page.Frame
@param Frame frame
@param String image
@if(frame.invocation().directory() != null)
<p>To boot a clone and open a shell in it, run this on the store's host:</p>
<pre class="command">${frame.invocation().complete("intarsia run " + image)}</pre>
@else
<p>To boot a clone and open a shell in it, copy the image to your own store (after <kbd>intarsia login</kbd>, and <kbd>intarsia init</kbd> if you have no store):</p>
<pre class="command">intarsia pull ${image} ${ShellQuoting.of(frame.server())} &amp;&amp; intarsia run ${image}</pre>
@endif
