package io.intarsia.library.mirror;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a mirror was last seen to hold.
 *
 * @param versions those that can be restored from it
 */
public record MirrorContents(long lastRecord, Set<VersionId> versions) {
  public static final MirrorContents EMPTY = new MirrorContents(0, Set.of());

  /** The contents of a complete copy of the store that ends with this record. */
  public static MirrorContents upTo(Workspace workspace, long lastRecord) throws IOException {
    Catalog catalog = workspace.catalog();
    Set<VersionId> versions = new HashSet<>();
    catalog.presentVersions().forEach(version -> versions.add(version.id()));
    for (long number = catalog.lastRecord(); number > lastRecord; number--) {
      switch (VersionRecordCodec.decode(workspace.records().read(number)).change()) {
        case CatalogChange.VersionAdded added -> versions.remove(added.id());
        case CatalogChange.VersionUndeleted undeleted -> versions.remove(undeleted.id());
        case CatalogChange.VersionRemoved removed -> versions.add(removed.id());
        default -> {}
      }
    }
    return new MirrorContents(lastRecord, versions);
  }

  public MirrorContents filter(Predicate<VersionId> isHeld) {
    return new MirrorContents(
        lastRecord, versions.stream().filter(isHeld).collect(Collectors.toSet()));
  }

  String encode() {
    StringBuilder text = new StringBuilder().append(lastRecord);
    versions.forEach(id -> text.append(' ').append(id.imageId()).append('@').append(id.number()));
    return text.toString();
  }

  /** Throws {@link IllegalArgumentException} for invalid text. */
  static MirrorContents decode(String text) {
    String[] words = text.split(" ", -1);
    Set<VersionId> versions = new HashSet<>();
    for (int i = 1; i < words.length; i++) {
      String[] id = words[i].split("@", -1);
      if (id.length != 2) {
        throw new IllegalArgumentException("invalid version");
      }
      versions.add(new VersionId(Long.parseLong(id[0]), Long.parseLong(id[1])));
    }
    return new MirrorContents(Long.parseLong(words[0]), versions);
  }
}
