package io.intarsia.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.boot.Boots;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.cache.FillDirectory;
import io.intarsia.library.cache.FillHost;
import io.intarsia.library.cache.LocalContents;
import io.intarsia.library.checkout.CheckOut;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.deploy.Deploy;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.deploy.DeployResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.MirrorDisk;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.library.view.VersionDigest;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** The part of {@link LocalLibrary} that reads whole disks. */
interface LocalDisks extends LocalPart {
  @Override
  default Boots boots() {
    return new Boots(workspaces(), openDisks());
  }

  @Override
  default CheckOutResult checkOut(CheckOutRequest request, OutputStream out, Progress progress)
      throws IOException {
    return workspaces().call(workspace -> new CheckOut(workspace, request, progress).run(out));
  }

  @Override
  default DeployResult deploy(DeployRequest request, Progress progress) throws IOException {
    return workspaces().call(workspace -> Deploy.run(workspace, request, progress));
  }

  @Override
  default CacheResult fillCache(CacheRequest request, Progress progress) throws IOException {
    Path directory = request.directory();
    if (directory == null) {
      return workspaces()
          .call(workspace -> new FillHost(workspace, request.sizeBytes(), progress).run());
    }
    return new FillDirectory(
            contents(),
            workspaces().call(Workspace::keys),
            directory,
            request.sizeBytes(),
            progress)
        .run();
  }

  @Override
  default Contents contents() {
    return new LocalContents(workspaces());
  }

  @Override
  default ByteSource openDisk(ImageReference image, int disk) throws IOException {
    return workspaces().call(workspace -> OpenDisk.open(workspace, openDisks(), image, disk));
  }

  @Override
  default ByteSource openDisk(String id, int disk) throws IOException {
    return workspaces()
        .call(workspace ->
            isMirror()
                ? MirrorDisk.open(workspace, openDisks(), id, disk)
                : OpenDisk.open(workspace, openDisks(), id, disk));
  }

  @Override
  default ByteSource openFile(ImageReference image) throws IOException {
    return workspaces().call(workspace -> OpenDisk.openFile(workspace, openDisks(), image));
  }

  @Override
  default String digest(ImageReference image, int disk, Progress progress) throws IOException {
    return workspaces()
        .call(workspace ->
            new VersionDigest(workspace)
                .digest(VersionFinder.version(workspace, image), disk, progress));
  }
}
