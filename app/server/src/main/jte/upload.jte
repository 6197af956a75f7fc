@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import java.util.List
@param Frame frame
@param List<String> names
@param String image
@param String key
@template.layout(frame = frame, content = @`
@if(!frame.user().atMost().allowsVersions())
<p>Your token is read-only, so you cannot upload.</p>
@else
<form class="fields upload" method="post" action="${PageUrl.of("upload").toString()}" enctype="multipart/form-data">
<input type="hidden" name="key" value="${key}">
@template.form.input(form = frame.form(), name = "image", label = "Image", value = image, list = "images", required = true, maxlength = 200)
<datalist id="images">
@for(String name : names)
<option value="${name}"></option>
@endfor
</datalist>
<span class="muted">Enter an existing name to add a version, or a new name to create an image.</span>
@template.form.input(form = frame.form(), name = "message", label = "Message", maxlength = 1000, prose = true)
@template.form.input(form = frame.form(), name = "derived-from", label = "Derived from (optional)", list = "images", maxlength = 220, placeholder = "debian@2")
@template.form.field(form = frame.form(), name = "file", initial = null, control = @`
<label>Disk image <input type="file" name="file" required aria-describedby="file-error"></label>
`)
<span class="muted">raw, qcow2, VMDK, VDI, VHD, VHDX or OVA, optionally compressed</span>
<button>Upload</button>
<progress max="100" value="0" aria-label="Upload" hidden></progress>
<span role="status"></span>
</form>
<script src="${PageUrl.of("assets", "upload.js").toString()}" defer></script>
<h2>Download from a distribution or a URL</h2>
<p>The server does not fetch URLs for its users. After <kbd>intarsia login ${frame.server()}</kbd>, these commands download an image on your host, verify it and store it here. <kbd>intarsia refresh</kbd> then keeps it up to date.</p>
<p>A distribution's current cloud image, by a name from <kbd>intarsia upstreams</kbd>:</p>
<pre class="command">intarsia --store ${frame.server()} checkin --upstream debian-13</pre>
<p>Any other image:</p>
<pre class="command">intarsia --store ${frame.server()} checkin https://HOST/disk.qcow2 NAME --checksums https://HOST/SHA256SUMS</pre>
@endif
`)
