package io.intarsia.remote.client;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.ClientCheckIn;
import io.intarsia.remote.protocol.RemoteDamageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * A check-in over the network: the image is chunked and compressed locally, and only data missing
 * from the server is sent. An interrupted check-in resumes from its temporary store.
 *
 * @param scratch the directory for temporary stores
 */
record RemoteCheckIn(LibraryServices library, ServerAddress server, Path scratch) {

  CheckInResult run(CheckInRequest request, Progress progress) throws IOException {
    try {
      return attempt(request, progress);
    } catch (LostBaseException e) {
      if (request.file() == null) {
        throw e; // standard input cannot be read again
      }
      DebugLog.retry("the server has lost the base version", e);
      return attempt(request, progress);
    }
  }

  /** The server lacks chunks that were omitted from the temporary store as duplicates. */
  private static final class LostBaseException extends LibraryException {
    LostBaseException(IOException cause) {
      super(
          "the image's previous version is damaged or was removed (%s); run the check-in again"
              .formatted(cause.getMessage()),
          cause);
    }
  }

  private CheckInResult attempt(CheckInRequest request, Progress progress) throws IOException {
    List<VersionSummary> versions = Retries.whileBroken(() -> versions(request.name()));
    int chunkSize = Retries.whileBroken(library::chunkSize);
    try (Scratch work = Scratch.of(scratch, server + " " + request.name())) {
      CheckInResult result;
      try (ClientCheckIn image =
          ClientCheckIn.begin(library.transfer(), work.directory(), chunkSize)) {
        ImageReference base = request.derivedFrom();
        if (base != null) {
          addKnownVersion(image, base, true);
        }
        if (!versions.isEmpty()) {
          image.follow(Instant.parse(versions.getLast().created()));
          addKnownVersion(image, reference(versions.getLast()), base == null);
        }
        CheckInResult stored = image.checkIn(request, null, progress);

        try {
          result = send(image, stored, versions.isEmpty(), progress);
        } catch (LibraryException e) {
          throw image.isBaseLost() ? new LostBaseException(e) : e;
        }
      } catch (LostBaseException e) {
        work.clear();
        throw e;
      }
      work.clear();
      return result;
    }
  }

  /**
   * Sends the new version.
   *
   * @param isFirst whether the image had no versions when the check-in started
   */
  private CheckInResult send(
      ClientCheckIn image, CheckInResult stored, boolean isFirst, Progress progress)
      throws IOException {
    try {
      return Retries.whileBroken(() -> image.send(stored, progress));
    } catch (LibraryException e) {
      List<VersionSummary> others =
          isFirst ? Retries.whileBroken(() -> versions(stored.image())) : List.of();
      if (others.isEmpty()) {
        throw e;
      }
      // a concurrent check-in by the same user created the image: this becomes its next version
      addKnownVersion(image, reference(others.getLast()), false);
      return Retries.whileBroken(() -> image.send(stored, progress));
    }
  }

  private static void addKnownVersion(ClientCheckIn image, ImageReference version, boolean isBase)
      throws IOException {
    try {
      Retries.whileBroken(() -> {
        image.know(version, isBase);
        return true;
      });
    } catch (RemoteDamageException e) {
      DebugLog.ignored("cannot deduplicate against a damaged version", e);
      return; // do not deduplicate against a damaged version
    }
  }

  private List<VersionSummary> versions(String name) throws IOException {
    try {
      return library.versions(name);
    } catch (NoSuchVersionException e) {
      return List.of();
    }
  }

  private static ImageReference reference(VersionSummary version) {
    return new ImageReference(version.image(), version.version());
  }
}
