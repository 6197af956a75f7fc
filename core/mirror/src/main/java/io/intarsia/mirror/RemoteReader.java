package io.intarsia.mirror;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.mirror.RemoteSession.Task;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Reads whole files of a remote, and tells damage from other failures with {@link FailedReads}. */
record RemoteReader(Remote remote) {
  /**
   * The checksums of those files that exist and have one. It is empty for a file that damage has
   * made unreadable.
   *
   * @param downloads whether to compute them from the content, instead of asking the remote
   */
  Map<String, String> checksums(
      List<String> files, String hash, boolean downloads, Progress progress) throws IOException {
    Map<String, String> checksums = new ConcurrentHashMap<>();
    if (!downloads) {
      new RemoteListing(remote)
          .files(files, hash)
          .forEach((file, entry) -> checksums.put(file, entry.checksum()));
      checksums.values().removeIf(String::isEmpty);
      return checksums;
    }
    Map<String, String> errors = hash(files, hash, 2, progress, checksums);
    if (errors.size() >= RemoteSession.MAX_ERRORS) {
      throw failure(errors);
    }
    checksums.putAll(new FailedReads(remote, errors).readAgain(hash));
    return checksums;
  }

  /** Adds the checksums of the files' content to a concurrent map, and returns the errors. */
  Map<String, String> hash(
      List<String> files,
      String hash,
      int attempts,
      Progress progress,
      Map<String, String> checksums)
      throws IOException {
    return remote.attempt(
        "read",
        files,
        remote.transfers(16),
        attempts,
        progress,
        (requests, file) -> {
          MessageDigest digest = digest(hash);
          if (requests.read(
              remote.at(file),
              0,
              new DigestOutputStream(OutputStream.nullOutputStream(), digest))) {
            checksums.put(file, HexFormat.of().formatHex(digest.digest()));
          }
        });
  }

  /** Takes rclone's name for it. */
  static MessageDigest digest(String hash) {
    return MessageDigests.of(hash.equals("md5") ? "MD5" : "SHA-1");
  }

  /**
   * Copies files into a local directory, except those that it already has. Throws if the remote
   * refuses one, the connection fails or the directory is full.
   *
   * @return the files that damage has made unreadable, each with rclone's error
   */
  Map<String, String> download(List<String> files, Path to, int transfers, Progress progress)
      throws IOException {
    Pace pace = remote.transfers(transfers);
    boolean savesLookups = files.size() > Remote.MAX_LOOKUPS && remote.backend().isBucket();
    if (savesLookups && downloadListed(files, to, pace, progress).isEmpty()) {
      return Map.of();
    }
    Map<String, String> unreadable = new TreeMap<>();
    Map<String, Boolean> found = new ConcurrentHashMap<>();
    Task copy =
        (requests, file) ->
            found.put(
                file,
                requests.copy(
                    remote.at(file),
                    to.toAbsolutePath().resolve(file).toString(),
                    Existing.KEEP_IF_SAME));
    List<String> rest = files;
    while (!rest.isEmpty()) {
      Map<String, String> errors =
          remote.attempt("read", rest, pace, remote.attempts(), progress, copy);
      List<String> damaged = new FailedReads(remote, errors).damaged();
      if (damaged.isEmpty()) {
        remote.require("download from", errors);
      }
      for (String file : damaged) {
        Files.deleteIfExists(to.resolve(file)); // what a stopped download may have left
        unreadable.put(file, Remote.redacted(errors.getOrDefault(file, "")));
      }
      rest = Layout.select(rest, file -> !found.containsKey(file) && !unreadable.containsKey(file));
    }
    // With version_at, rclone 1.60 lists files that it cannot look up.
    List<String> missing = Layout.select(files, file -> !found.getOrDefault(file, true));
    if (!missing.isEmpty() && remote.backend().isBucket()) {
      Map<String, String> errors = downloadListed(missing, to, pace, progress);
      if (!errors.isEmpty()) {
        throw failure(errors);
      }
    }
    return unreadable;
  }

  private Map<String, String> downloadListed(
      List<String> files, Path to, Pace pace, Progress progress) throws IOException {
    return remote.attempt(
        "read",
        List.of(""),
        Pace.IN_ORDER,
        remote.attempts(),
        progress,
        (requests, _) -> requests.downloadListed(remote.path(), files, to, pace.width()));
  }

  /**
   * Appends the rest of a file to a local copy of its start, and returns the error that ends it.
   */
  Map<String, String> append(String file, Path copy) throws IOException {
    try (OutputStream out = Files.newOutputStream(copy, StandardOpenOption.APPEND)) {
      return remote.tryOnce(
          "read",
          file,
          (requests, _) -> {
            if (!requests.read(remote.at(file), Files.size(copy), out)) {
              throw new LibraryException("the file is gone");
            }
          });
    }
  }

  LibraryException failure(Map<String, String> errors) throws IOException {
    LibraryException failure = remote.failure("read", errors);
    return remote.backend().isBucket()
        ? new LibraryException(
            failure.getMessage()
                + "; if the files are in an archive storage class such as Glacier, thaw them first. Only packs/ and"
                + " heal/ may be archived; see docs/guides/mirror.md")
        : failure;
  }
}
