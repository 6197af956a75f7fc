package io.intarsia.library.workspace;

import io.intarsia.bytes.text.NameList;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.FileRecipe;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds versions by a prefix of their id, or of the SHA-256 of a disk or image file. An id from
 * before a {@code reindex} still matches its version. A disk's SHA-256 matches only after it has
 * been computed.
 */
final class VersionIds {
  private static final Pattern DIGITS = Pattern.compile("[0-9a-fA-F]{8,64}");

  private final Workspace workspace;
  private final Catalog catalog;
  private final String prefix;

  /** Versions by the whole id or SHA-256 that begins with the digits, in the order of check-ins. */
  private final Map<String, List<VersionFinder.Found>> found = new TreeMap<>();

  private VersionIds(Workspace workspace, Catalog catalog, String prefix) {
    this.workspace = workspace;
    this.catalog = catalog;
    this.prefix = prefix.toLowerCase(Locale.ROOT);
  }

  /** Whether a reference that names no image may be an id. */
  static boolean mayBeId(ImageReference reference) {
    return !reference.hasVersion() && DIGITS.matcher(reference.name()).matches();
  }

  /** The versions whose id or disk digest has this prefix; fails if the prefix is ambiguous. */
  static List<VersionFinder.Found> find(Workspace workspace, Catalog catalog, String prefix)
      throws IOException {
    VersionIds ids = new VersionIds(workspace, catalog, prefix);
    ids.search();
    if (ids.found.size() > 1) {
      throw new LibraryException(
          "'"
              + prefix
              + "' is ambiguous; it matches these IDs: "
              + ids.found.entrySet().stream()
                  .map(each -> each.getKey() + " (" + names(each.getValue()) + ")")
                  .collect(Collectors.joining(", ")));
    }
    return ids.found.isEmpty() ? List.of() : ids.found.values().iterator().next();
  }

  /** The names of the versions, separated by commas. */
  static String names(List<VersionFinder.Found> versions) {
    return NameList.of(versions.stream().map(VersionFinder.Found::name).toList(), ", ")
        .inMessage("'intarsia inventory' lists the ID of each version");
  }

  private void search() throws IOException {
    List<VersionFinder.Found> all = VersionFinder.readable(workspace.readable(catalog), false);
    all.sort((a, b) -> Long.compare(a.version().recordNumber(), b.version().recordNumber()));
    all.forEach(each -> test(each.version().manifest(), each));
    if (found.isEmpty()) {
      searchRecords(all);
    }
    if (found.isEmpty()) {
      searchDisks(all);
    }
  }

  private void test(byte[] hash, VersionFinder.Found version) {
    String text = HexFormat.of().formatHex(hash);
    if (text.startsWith(prefix)) {
      found.computeIfAbsent(text, _ -> new ArrayList<>()).add(version);
    }
  }

  /** Finds ids that versions had before they were indexed again. */
  private void searchRecords(List<VersionFinder.Found> all) throws IOException {
    Map<VersionId, VersionFinder.Found> reindexed =
        all.stream()
            .filter(each -> each.version().manifestRecordNumber() != each.version().recordNumber())
            .collect(Collectors.toMap(each -> each.version().id(), each -> each));
    if (!reindexed.isEmpty()) {
      new ManifestHistory(workspace, catalog)
          .forEach((id, manifest) -> {
            if (reindexed.containsKey(id)) {
              test(manifest, reindexed.get(id));
            }
          });
    }
  }

  private void searchDisks(List<VersionFinder.Found> all) throws IOException {
    for (VersionFinder.Found version : all) {
      for (Fingerprint sha256 : digests(version.version())) {
        test(sha256.toBytes(), version);
      }
    }
  }

  /** The known digests of the disks and the image file. A raw file has the digest of its disk. */
  private Set<Fingerprint> digests(Version version) throws IOException {
    Set<Fingerprint> digests = new HashSet<>();
    try {
      ImageManifest image =
          ImageManifest.get(workspace.objects(), Fingerprint.read(version.manifest(), 0));
      for (Fingerprint disk : image.disks()) {
        byte[] sha256 = catalog.digest(disk.toBytes());
        if (sha256 != null) {
          digests.add(Fingerprint.ofSha256(sha256));
        }
      }
      if (image.file() != null) {
        digests.add(FileRecipe.get(workspace.objects(), image.file()).sha256());
      }
    } catch (StoreException e) {
      return digests; // 'verify' reports the damage
    }
    return digests;
  }
}
