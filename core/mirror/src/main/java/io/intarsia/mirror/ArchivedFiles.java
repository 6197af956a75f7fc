package io.intarsia.mirror;

import io.intarsia.mirror.RemoteSession.Entry;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Finds the objects in a bucket that must be thawed to be read. */
final class ArchivedFiles {
  /** The archive storage classes of S3, Azure and Oracle. */
  private static final Pattern CLASSES = Pattern.compile("(?i)GLACIER|DEEP_ARCHIVE|ARCHIVE");

  private ArchivedFiles() {}

  static Set<String> find(Remote remote, Map<String, Entry> listing) throws IOException {
    Map<String, Entry> entries = new ConcurrentHashMap<>(listing);
    if (listing.values().stream().allMatch(entry -> entry.storageClass().isEmpty())) {
      // For some S3 providers, newer versions of rclone omit the class from ordinary listings.
      remote.tryOnce(
          "list",
          remote.path(),
          (requests, path) ->
              requests.listStorageClasses(path).forEach(entry -> entries.put(entry.name(), entry)));
    }
    entries.values().removeIf(entry -> !CLASSES.matcher(entry.storageClass()).matches());
    return entries.keySet();
  }
}
