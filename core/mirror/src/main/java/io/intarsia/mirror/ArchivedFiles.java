package io.intarsia.mirror;

import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the objects in a bucket that must be thawed to be read. */
final class ArchivedFiles {
  /** The archive storage classes of S3, Azure and Oracle. */
  private static final Pattern ENTRY = Pattern.compile("(?i)(GLACIER|DEEP_ARCHIVE|ARCHIVE);(.+)");

  private ArchivedFiles() {}

  /** Takes a listing of the path, in lines of the form {@code CLASS;FILE}. */
  static Set<String> find(List<String> listing, Rclone rclone, String path) throws IOException {
    boolean lacksClasses = listing.stream().allMatch(line -> line.startsWith(";"));
    List<String> entries = lacksClasses ? listS3(rclone, path) : listing;
    return entries.stream()
        .map(ENTRY::matcher)
        .filter(Matcher::matches)
        .map(entry -> entry.group(2))
        .collect(Collectors.toSet());
  }

  /**
   * For some S3 providers, newer versions of rclone omit the class from ordinary listings. The
   * result is empty for other backends, including crypt, which lack this command.
   */
  private static List<String> listS3(Rclone rclone, String path) throws IOException {
    Rclone.Outcome outcome =
        rclone.run(
            List.of("backend", "--option=all", "--", "restore-status", path), Progress.none());
    if (outcome.error() != null) {
      return List.of();
    }
    return Json.parse(String.join("\n", outcome.lines())).elements().stream()
        .map(file -> file.text("StorageClass") + ";" + file.text("Remote"))
        .toList();
  }
}
