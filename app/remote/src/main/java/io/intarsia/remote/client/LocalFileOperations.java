package io.intarsia.remote.client;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.cache.CacheResult;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.cache.FillDirectory;
import io.intarsia.library.checkin.CheckIn;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.checkout.ClientCheckOut;
import io.intarsia.library.checkout.Qcow2Options;
import io.intarsia.library.checkout.VersionDisks;
import io.intarsia.library.deploy.Deploy;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.deploy.DeployResult;
import io.intarsia.library.deploy.Server;
import io.intarsia.library.extract.ExtractResult;
import io.intarsia.library.extract.ReceivedTree;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The operations of a remote library that use local files, with the local user's permissions. Each
 * method has the name and parameters of a method of {@link io.intarsia.library.Library}. The server
 * never opens a client's path.
 */
final class LocalFileOperations {
  private final RemoteLibrary library;
  private final Set<String> damages;

  LocalFileOperations(RemoteLibrary library, Set<String> damages) {
    this.library = library;
    this.damages = damages;
  }

  List<String> damages() {
    return List.copyOf(damages);
  }

  /**
   * Over a network, the image is chunked locally. On a Unix socket, or if the new version depends
   * on disks that the server has, the server reads the image's files through the connection.
   */
  CheckInResult checkIn(CheckInRequest request, Progress progress) throws IOException {
    if (request.backing() == null) {
      CheckIn.requireImage(request);
    }
    Path scratch = library.access().scratch();
    if (scratch != null && request.backing() == null && !request.reuse() && !request.keepFile()) {
      return new RemoteCheckIn(library.proxy(), library.access().address(), scratch)
          .run(request, progress);
    }
    return library.proxy().checkIn(GivenImage.of(request), request.withoutPaths(), progress);
  }

  /** Reads the disks from the server and writes local files. */
  CheckOutResult checkOut(CheckOutRequest request, OutputStream out, Progress progress)
      throws IOException {
    VersionDetails version = show(request.image());
    Qcow2Options qcow2 = request.qcow2();
    ImageReference backing = qcow2 == null ? null : qcow2.backing();
    return new ClientCheckOut(request, progress)
        .run(
            new Disks(version),
            version.disks().stream().map(VersionDetails.DiskDetails::sectorBytes).toList(),
            backing == null ? null : new Disks(show(backing)),
            out);
  }

  /** Fetches the chunks that neither the file nor the cache has. */
  DeployResult deploy(DeployRequest request, Progress progress) throws IOException {
    Server.Retries retries =
        call ->
            Retries.whileBroken(() -> {
              call.run();
              return true;
            });
    return Deploy.run(
        new Server(library.proxy().contents(), show(request.image()), retries), request, progress);
  }

  /** After a broken connection, resumes with what is already cached. */
  CacheResult fillCache(CacheRequest request, Progress progress) throws IOException {
    Path directory = request.directory();
    if (directory == null) {
      throw FillDirectory.needsDirectory();
    }
    Contents contents = library.proxy().contents();
    return Retries.whileBroken(() ->
        new FillDirectory(contents, StoreKeys.none(), directory, request.sizeBytes(), progress)
            .run());
  }

  /** Writes the files locally as they arrive. */
  ExtractResult extract(PathReference path, Path directory, Progress progress) throws IOException {
    try (InputStream tree = library.readTree(path, progress)) {
      return ReceivedTree.extract(tree, directory, Progress.none());
    }
  }

  private VersionDetails show(ImageReference image) throws IOException {
    return library.proxy().show(image);
  }

  /** The disks of a version, each on a connection of its own. */
  private final class Disks implements VersionDisks {
    private final VersionDetails version;
    private final ImageReference image;

    Disks(VersionDetails version) {
      this.version = version;
      this.image = new ImageReference(version.summary().image(), version.summary().version());
    }

    @Override
    public String name() {
      return image.toString();
    }

    @Override
    public int count() {
      return version.disks().size();
    }

    @Override
    public ByteSource open(int number) throws IOException {
      return library.proxy().openDisk(image, number);
    }
  }
}
