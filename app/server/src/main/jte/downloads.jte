@import io.intarsia.bytes.security.Passwords
@import io.intarsia.remote.download.Origin
@import io.intarsia.server.page.VersionDownloads
@import io.intarsia.server.page.PageUrl
@param VersionDownloads downloads
!{var version = downloads.details().summary();}
!{var disks = downloads.details().disks();}
!{String folder = PageUrl.of("files", version.image(), version.version()) + "/";}
!{String stem = folder + version.image() + "-" + version.version();}
!{Origin origin = Origin.of(downloads.details().notes());}
<section class="panel downloads" id="download">
<h2>Download version ${version.version()}</h2>
<dl class="facts">
@for(int disk = 0; disk < disks.size(); disk++)
!{String file = disk == 0 ? stem : stem + "-d" + disk;}
<dt>Disk@if(disks.size() > 1) ${disks.get(disk).label()}@endif</dt><dd><a class="button" href="${file}.qcow2">qcow2</a> <a class="button quiet" href="${file}.raw">raw</a></dd>
@endfor
@if(downloads.original() != null)<dt>Original file</dt><dd><a href="${stem + downloads.original()}">${version.image()}-${version.version()}${downloads.original()}</a></dd>@endif
@if(downloads.isBox())<dt>Vagrant</dt><dd><a href="${PageUrl.of("vagrant", version.image(), version.version() + ".box").toString()}" download="${version.image()}-${version.version()}.box">box</a></dd>@endif
<dt>Checksums</dt><dd><a href="${folder}SHA256SUMS">SHA256SUMS</a><br><span class="muted">The first qcow2 or checksum download takes a while to start, because the server reads the whole disk first.</span></dd>
@if(origin != null)
!{String url = VersionDownloads.web(origin.source().url());}
!{String list = origin.source().checksums();}
<dt>Upstream</dt><dd>@if(url == null)not a web address@elseif(url.contains("?") || url.contains(Passwords.HIDDEN_LINK))${url}@else<a href="${url}" rel="noreferrer">${url}</a>@endif <div class="muted">${origin.checksum().algorithm()} <code>${origin.checksum().hex()}</code></div></dd>
<dt>Verified</dt><dd>@if(!origin.isVerified())no@elseif(list == null)against a given checksum@else against ${java.util.Objects.requireNonNullElse(VersionDownloads.web(list), "a checksum list")}; @if(origin.signer() == null)signature not checked@else good signature by key <code>${origin.signer()}</code>@endif@endif <span class="muted">(as reported at check-in)</span></dd>
@endif
</dl>
</section>
