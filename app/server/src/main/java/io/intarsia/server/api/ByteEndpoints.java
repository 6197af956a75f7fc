package io.intarsia.server.api;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.DiskCopy;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.view.DiskNames;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.pictures.PictureException;
import io.intarsia.pictures.Solver;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.IOException;

/** Endpoints that return disks, files and pictures as bytes. */
final class ByteEndpoints {
  static final Endpoint DISK =
      Endpoint.of(
          Description.of(
              "Downloads a disk in raw format, or a byte range of it. Specify the disk as 0, d1 or vdb.",
              null),
          request -> request.enter(false, (library, _) -> disk(request, library)));

  static final Endpoint CONTENT =
      Endpoint.of(
          Description.of("Downloads a file from a version, or a byte range of it.", null),
          request -> request.enter(false, (library, _) -> content(request, library)));

  static final Endpoint PICTURE =
      Endpoint.of(
          Description.of(
                  "Reconstructs a picture from samples without access to the original, like 'picture"
                      + " solve'.",
                  null)
              .withBody("The output of 'picture sense'."),
          ByteEndpoints::picture);

  private ByteEndpoints() {}

  private static void disk(ApiRequest request, LocalServices library) throws IOException {
    String name = request.part("disk");
    if (!DiskNames.isValid(name)) {
      throw new MalformedMessageException(
          "invalid disk '" + name + "': expected a number, or a name such as d1 or vdb");
    }
    VersionDetails version = details(request, library);
    String id = version.summary().id();
    try (ByteSource disk = DiskCopy.of(library.openDisk(id, version.diskNumber(name)))) {
      ByteResponse.send(request.response(), disk, new Validators(id), ByteResponse.BINARY);
    }
  }

  private static void content(ApiRequest request, LocalServices library) throws IOException {
    VersionSummary version = details(request, library).summary();
    PathReference path = path(request, version);
    try (OpenTrees trees = library.openTrees();
        ByteSource file = trees.open(path)) {
      DownloadCoverage.addHeaders(library, path, request.response());
      ByteResponse.send(
          request.response(), file, new Validators(version.id()), ByteResponse.BINARY);
    }
  }

  /** Prepares the response for an archive of the requested path. */
  static void beginArchive(ApiRequest request, LocalServices library) throws IOException {
    PathReference path = path(request, details(request, library).summary());
    DownloadCoverage.requireMounted(library, path);
    ExtractPreview preview =
        library.inspection().previewExtraction(library.expand(path), Progress.none());
    DownloadCoverage.addHeaders(library, path, preview, request.response());
  }

  private static PathReference path(ApiRequest request, VersionSummary version) throws IOException {
    return PathReference.parse(
        NameBytes.encode(version.image() + "@" + version.version() + ":/" + request.part("path")));
  }

  private static void picture(ApiRequest request) throws IOException {
    request.answer().type("application/octet-stream");
    request.enter(
        true,
        (_, _) -> {
          try {
            Solver.solve(request.body(), request.answer());
          } catch (PictureException e) {
            throw new MalformedMessageException(String.valueOf(e.getMessage()), e);
          }
        });
  }

  /** Resolves the version. Its ID, not its name, identifies the content. */
  private static VersionDetails details(ApiRequest request, LocalServices library)
      throws IOException {
    String version = request.part("version");
    try {
      String name = request.part("image");
      return library.show(
          ImageReference.parse(version.equals("default") ? name : name + "@" + version));
    } catch (LibraryException e) {
      throw e.getClass() == LibraryException.class && !version.matches("\\d+")
          ? new MalformedMessageException(String.valueOf(e.getMessage()))
          : e;
    }
  }
}
