package io.intarsia.remote.download;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.remote.client.OutwardConnections;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Downloads an image and verifies it as its source demands. */
public final class VerifiedDownload {
  private final OutwardConnections network;
  private final Source source;
  private final WebAddress address;
  private final Progress progress;
  private final Download download;

  private record Expected(@Nullable Checksum checksum, @Nullable String signer) {}

  /** Resumes a partial download in {@code directory}, which the caller locks and removes. */
  public VerifiedDownload(
      OutwardConnections network, Source source, Path directory, Progress progress)
      throws LibraryException {
    this.network = network;
    this.source = source;
    this.address = WebAddress.parse(source.url());
    this.progress = progress;
    this.download = new Download(network, address, directory, progress);
  }

  public Path file() {
    return download.file();
  }

  /**
   * Leaves the verified image in {@link #file}. After a failure, that file exists only if it is
   * worth resuming.
   *
   * @param known an earlier download from the same source, or null
   * @return null if the image is the same as {@code known}
   */
  public @Nullable Origin run(@Nullable Origin known, String options, Consumer<String> warnings)
      throws IOException {
    Expected expected = expected();
    boolean isListed = source.checksums() != null;
    if (known != null && isListed && known.checksum().equals(expected.checksum)) {
      return null;
    }
    if (!download.run(known == null || isListed ? null : known.revision())) {
      return null;
    }
    Checksum actual = checksum(expected);
    if (expected.checksum != null && !actual.equals(expected.checksum)) {
      // A release may have been published between the requests, or the resumed part may be corrupt.
      Expected before = expected;
      expected = expected();
      if (!actual.equals(expected.checksum)
          && (download.wasResumed() || !expected.equals(before))) {
        download.discard();
        download.run(null);
        actual = checksum(expected);
      }
    }
    if (expected.checksum != null && !actual.equals(expected.checksum)) {
      download.discard();
      throw new LibraryException(
          "checksum mismatch for %s: expected %s %s (from %s), got %s%s; nothing was stored"
              .formatted(
                  address,
                  actual.algorithm(),
                  expected.checksum.hex(),
                  isListed ? source.withoutSecrets().checksums() : "--sha256",
                  actual.hex(),
                  download.caveat().isEmpty() ? "" : " (" + download.caveat() + ")"));
    }
    if (expected.checksum == null && !download.caveat().isEmpty()) {
      warnings.accept(address + " was not verified against a checksum, and " + download.caveat());
    }
    return known != null && actual.equals(known.checksum())
        ? null
        : new Origin(
            source.withoutSecrets(), actual, expected.signer, download.revision(), options);
  }

  private Checksum checksum(Expected expected) throws IOException {
    return Checksum.of(
        file(), expected.checksum == null ? "SHA-256" : expected.checksum.algorithm(), progress);
  }

  private Expected expected() throws IOException {
    String location = source.checksums();
    if (location == null) {
      return new Expected(source.sha256() == null ? null : new Checksum(source.sha256()), null);
    }
    ChecksumList list = ChecksumList.read(network, location, source.keyring());
    Checksum found = Checksum.find(list.text(), address.uri().getPath());
    if (found == null) {
      // A name such as "latest" may redirect to the dated file that the list names.
      try (Response response = Response.get(network, address, Map.of())) {
        response.requireOk();
        found = Checksum.find(list.text(), response.address().uri().getPath());
      }
    }
    if (found == null) {
      throw new LibraryException(
          Source.shown(location)
              + " has no SHA-256 or SHA-512 checksum for '"
              + address.fileName()
              + "'");
    }
    return new Expected(found, list.signer());
  }
}
