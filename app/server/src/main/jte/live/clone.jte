@import io.intarsia.library.view.VersionDetails
@import io.intarsia.server.page.PageUrl
@import io.intarsia.server.page.Frame
@import io.intarsia.server.page.Shown
@import java.util.Map
@import java.util.stream.IntStream
@param Frame frame
@param VersionDetails version
@param String here
@param String key
!{String from = version == null ? "" : version.summary().image() + "@" + version.summary().version();}
!{boolean hasDisks = version != null && version.disks().size() > 1;}
@template.layout(frame = frame, content = @`
<form class="fields" method="post" action="${PageUrl.of("clone").toString()}">
<p>A live image is a writable disk for a VM. It is created instantly and does not modify the version it is based on.@if(here != null) It is stored on ${Shown.name(here)}, the host of this server.@endif</p>
<input type="hidden" name="key" value="${key}">
@template.form.input(form = frame.form(), name = "from", label = "Backing version (leave blank for an empty disk)", value = from, maxlength = 220, placeholder = "debian or debian@2")
@if(hasDisks)
@template.form.select(form = frame.form(), name = "disk", label = "Disk", value = "0", options = IntStream.range(0, version.disks().size()).mapToObj(disk -> Map.entry(Integer.toString(disk), version.disks().get(disk).label() + ": " + Shown.size(version.disks().get(disk).virtualBytes()))).toList())
@endif
@template.form.input(form = frame.form(), name = "name", label = "Live image name", required = true, maxlength = 200, placeholder = "vm1")
@template.form.input(form = frame.form(), name = "size", label = "Size (to enlarge the disk, or for an empty disk)", maxlength = 30, placeholder = "20GiB")
<button>Create live image</button>
</form>
<p>From the command line:</p>
<pre class="command">intarsia --store ${frame.server()} clone ${from.isEmpty() ? "IMAGE" : from} vm1${hasDisks ? " --disk 0" : ""}</pre>
`)
