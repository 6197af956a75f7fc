package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * How files of a remote compare with local ones. A file that no longer exists locally is in no
 * list.
 *
 * @param different the files that differ or are unreadable; the fault may be on either side
 * @param absent the files for which the remote returned neither a checksum nor an error
 */
record Comparison(List<String> same, List<String> different, List<String> absent) {
  /**
   * @param listedHash to compare by the remote's own checksums; null to download the files
   */
  static Comparison of(
      Remote remote,
      Path directory,
      List<String> files,
      @Nullable String listedHash,
      Progress progress)
      throws IOException {
    String hash = listedHash == null ? "md5" : listedHash;
    Map<String, String> theirs =
        remote.reader().checksums(files, hash, listedHash == null, progress);
    MessageDigest digest = RemoteReader.digest(hash);
    List<String> same = new ArrayList<>();
    List<String> different = new ArrayList<>();
    for (String file : Layout.select(files, theirs::containsKey)) {
      try {
        boolean isSame = checksum(directory.resolve(file), digest).equals(theirs.get(file));
        (isSame ? same : different).add(file);
      } catch (NoSuchFileException e) {
        // re-encrypted under a new name
      } catch (IOException e) {
        DebugLog.ignored("cannot compare a file with its mirrored copy", e);
        different.add(file); // the verification before an upload reports it
      }
    }
    return new Comparison(same, different, Layout.select(files, file -> !theirs.containsKey(file)));
  }

  /** Compares metadata, and keeps rclone from listing all records for the sake of a few. */
  static Comparison of(
      Remote remote,
      Snapshot snapshot,
      List<String> files,
      @Nullable String listedHash,
      Progress progress)
      throws IOException {
    Path directory = snapshot.directoryWith(files);
    List<String> records = Layout.select(files, Layout::isRecordOrCopy);
    if (listedHash == null || !snapshot.areFewRecords(records.size())) {
      return of(remote, directory, files, listedHash, progress);
    }
    List<String> others = Layout.select(files, file -> !Layout.isRecordOrCopy(file));
    List<Comparison> parts =
        new ArrayList<>(List.of(of(remote, directory, others, listedHash, progress)));
    for (var some : records.stream().gather(Gatherers.windowFixed(Remote.MAX_LOOKUPS)).toList()) {
      parts.add(of(remote, directory, some, listedHash, progress));
    }
    return new Comparison(
        parts.stream().flatMap(each -> each.same.stream()).toList(),
        parts.stream().flatMap(each -> each.different.stream()).toList(),
        parts.stream().flatMap(each -> each.absent.stream()).toList());
  }

  private static String checksum(Path file, MessageDigest digest) throws IOException {
    digest.reset();
    try (InputStream in = Files.newInputStream(file);
        OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      in.transferTo(out);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
