package io.intarsia.remote.download;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Downloads an image and verifies it as its source demands. */
public final class VerifiedDownload {
  /** How often to look for a mirror with the right file. Known wrong files are not fetched. */
  private static final int MAX_LOOKUPS = 8;

  private static final int MAX_DOWNLOADS = 4;

  private final WebClient client;
  private final Source source;
  private final WebAddress address;
  private final Progress progress;
  private final Download download;

  private record Expected(@Nullable Checksum checksum, @Nullable String signer) {
    boolean allows(Checksum actual) {
      return checksum == null || checksum.equals(actual);
    }
  }

  private record Mismatch(String revision, Expected expected) {}

  /** Resumes a partial download in {@code directory}, which the caller locks and removes. */
  public VerifiedDownload(WebClient client, Source source, Path directory, Progress progress)
      throws LibraryException {
    this.client = client;
    this.source = source;
    this.address = WebAddress.parse(source.url());
    this.progress = progress;
    this.download = new Download(client, address, directory, progress);
  }

  public Path file() {
    return download.file();
  }

  /** Whether the URL led to another one, which the next request may not reach. */
  public boolean wasRedirected() {
    return download.wasRedirected();
  }

  /** Deletes the file, so that the next run starts over, if possible with another server. */
  public void discard() throws IOException {
    download.discard();
    client.preferNextAddress();
  }

  /**
   * Leaves the verified image in {@link #file}. After a failure, that file exists only if it is
   * worth resuming.
   *
   * @param known an earlier download from the same source, or null
   * @return null if the image was not downloaded because it is the same as {@code known}
   */
  public @Nullable Origin run(@Nullable Origin known, String options) throws IOException {
    Expected expected = expected();
    boolean isListed = source.checksums() != null;
    if (known != null && isListed && known.checksum().equals(expected.checksum)) {
      return null;
    }
    String knownRevision = known == null || isListed ? "" : known.revision();
    if (!download.run(expected.checksum, knownRevision::equals)) {
      return null;
    }
    Checksum actual = checksum(expected);
    // The file or the list may be from a stale mirror, a release may have been published between
    // the requests, or a resumed part may be corrupt.
    Set<Mismatch> mismatches = new HashSet<>();
    int downloads = 1;
    Expected fetchedFor = expected;
    for (int lookups = 0; !expected.allows(actual); lookups++) {
      if (lookups == MAX_LOOKUPS || downloads == MAX_DOWNLOADS) {
        download.discard();
        throw mismatch(expected, actual);
      }
      if (download.isFromOneSource()) {
        mismatches.add(new Mismatch(download.revision(), fetchedFor));
      }
      download.distrust();
      client.preferNextAddress();
      Expected now = expected();
      expected = now;
      if (!now.allows(actual)
          && download.run(now.checksum, each -> mismatches.contains(new Mismatch(each, now)))) {
        downloads++;
        fetchedFor = now;
        actual = checksum(now);
      }
    }
    if (expected.checksum == null && !download.caveat().isEmpty()) {
      client.warn(address + " was not verified against a checksum, and " + download.caveat());
    }
    return new Origin(
        source.withoutSecrets(),
        sourceId(known),
        actual,
        expected.signer,
        download.revealsChanges() ? download.revision() : "",
        download.modified(),
        options,
        null);
  }

  private String sourceId(@Nullable Origin known) throws LibraryException {
    if (known != null && !known.sourceId().isEmpty()) {
      return known.sourceId();
    }
    return source.withoutSecrets().isIncomplete() ? UUID.randomUUID().toString() : "";
  }

  private LibraryException mismatch(Expected expected, Checksum actual) throws LibraryException {
    String list = source.withoutSecrets().checksums();
    return new LibraryException(
        "checksum mismatch for %s: expected %s %s (from %s), got %s%s; nothing was stored"
            .formatted(
                address,
                actual.algorithm(),
                expected.checksum == null ? "" : expected.checksum.hex(),
                list == null ? actual.option() : list,
                actual.hex(),
                download.caveat().isEmpty() ? "" : " (" + download.caveat() + ")"));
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
    Keyring keys = source.keyring() == null ? null : ChecksumList.keyring(client, source.keyring());
    return new Backoff(client).run(_ -> listed(location, keys));
  }

  private Expected listed(String location, @Nullable Keyring keys) throws IOException {
    ChecksumList list = ChecksumList.read(client, location, keys);
    Checksum found = Checksum.find(list.text(), address.uri().getPath());
    String listName =
        WebAddress.isUrl(location)
            ? WebAddress.parse(location).fileName()
            : location.substring(location.lastIndexOf('/') + 1);
    if (found == null && listName.startsWith(address.fileName() + ".")) {
      // FILE.sha256 is about FILE, even if it names the build that FILE links to.
      found = Checksum.sole(list.text());
    }
    if (found == null) {
      // A name such as "latest" may redirect to the dated file that the list names.
      try (Response response = client.get(address, Map.of(), true)) {
        response.requireOk();
        String path = response.address().uri().getPath();
        boolean isDowngraded = address.isSecure() && !response.address().isSecure();
        found = isDowngraded ? null : Checksum.find(list.text(), path);
      }
    }
    if (found == null) {
      throw ChecksumList.unusable(
          location,
          "%s has no SHA-256 or SHA-512 checksum for '%s'"
              .formatted(Source.shown(location), address.fileName()));
    }
    return new Expected(found, list.signer());
  }
}
