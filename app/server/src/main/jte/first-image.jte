@import io.intarsia.server.page.Address
@import io.intarsia.server.page.Frame
@param Frame frame
<div class="panel">
<h2>There is no image for you yet</h2>
<p><a href="${Address.of("upload").toString()}">Upload a disk image</a>, or send one with the command line:</p>
<pre class="command">intarsia login ${frame.server()}</pre>
<pre class="command">intarsia --store ${frame.server()} checkin disk.qcow2 NAME</pre>
<p>The first line asks for a token: <a href="${Address.of("account").toString()}">create one</a>.</p>
<p>Others see only images that they may read. Ask an owner for access to images that exist: <kbd>intarsia access NAME --grant ${frame.user().name()}:read</kbd></p>
</div>
