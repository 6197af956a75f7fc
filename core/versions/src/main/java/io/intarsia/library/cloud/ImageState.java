package io.intarsia.library.cloud;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.library.record.VersionRecord;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A library image as of one log record, with the OpenStack IDs of its versions. */
final class ImageState {
  final long image;

  /** The number of the last record that was applied. */
  long record;

  String name = "";

  /** The pinned default version. Here and below, 0 means none. */
  long pinned;

  long defaultVersion;

  /** The version that the cloud was offered last. It may have been removed since. */
  long offered;

  final Set<Long> present = new TreeSet<>();

  /** The subjects of the access list. */
  final Set<String> listed = new TreeSet<>();

  /** Those of them that a user has added, and not on behalf of a single OpenStack image. */
  final Set<String> granted = new TreeSet<>();

  /** Whether {@code access.default} has admitted all accounts. That admits no project. */
  boolean hasDefaultAccess;

  /** The latest ID of each version that ever had one. */
  final Map<Long, String> ids = new TreeMap<>();

  ImageState(long image) {
    this.image = image;
  }

  /** The image that a change concerns, or 0 if the change does not affect this state. */
  static long imageOf(CatalogChange change) {
    return switch (change) {
      case CatalogChange.VersionAdded added -> added.id().imageId();
      case CatalogChange.VersionRemoved removed -> removed.id().imageId();
      case CatalogChange.VersionUndeleted undeleted -> undeleted.id().imageId();
      case CatalogChange.DefaultSet set -> set.imageId();
      case CatalogChange.AccessChanged access -> access.imageId();
      case CatalogChange.ImageRenamed renamed -> renamed.imageId();
      default -> 0;
    };
  }

  /** Updates everything but the default version and the IDs. */
  void apply(VersionRecord entry) {
    switch (entry.change()) {
      case CatalogChange.VersionAdded added -> {
        name = added.imageName();
        present.add(added.id().number());
        apply(entry, added.access());
      }
      case CatalogChange.VersionRemoved removed -> {
        present.remove(removed.id().number());
        pinned = present.contains(pinned) ? pinned : 0;
      }
      case CatalogChange.VersionUndeleted undeleted -> present.add(undeleted.id().number());
      case CatalogChange.DefaultSet set -> pinned = Objects.requireNonNullElse(set.number(), 0L);
      case CatalogChange.AccessChanged access -> apply(entry, access.grants());
      case CatalogChange.ImageRenamed renamed -> name = renamed.newName();
      default -> {}
    }
  }

  private void apply(VersionRecord entry, List<AccessGrant> grants) {
    for (AccessGrant grant : grants) {
      if (grant.right() == null) {
        listed.remove(grant.subject());
        granted.remove(grant.subject());
        hasDefaultAccess &= listed.contains(ProjectNames.EVERYBODY);
      } else {
        listed.add(grant.subject());
        if (CloudNotes.isDefault(entry, grant)) {
          hasDefaultAccess = true;
        } else if (!entry.notes().contains(CloudNotes.BY_CLOUD)) {
          granted.add(grant.subject());
        }
      }
    }
  }

  boolean hasOnlyDefaultAccess() {
    return hasDefaultAccess && !granted.contains(ProjectNames.EVERYBODY);
  }

  /** Computes the default version, given the position of each version from oldest to newest. */
  long defaultAmong(Map<Long, Integer> positions) {
    return pinned != 0
        ? pinned
        : present.stream()
            .max(Comparator.comparing(each -> positions.getOrDefault(each, -1)))
            .orElse(0L);
  }

  static Map<Long, Integer> positions(Catalog catalog, long image) throws IOException {
    Map<Long, Integer> positions = new HashMap<>();
    catalog
        .versions(image, true)
        .forEach(each -> positions.put(each.id().number(), positions.size()));
    return positions;
  }

  String encode() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("record", record);
    all.put("name", name);
    all.put("pinned", pinned);
    all.put("default", defaultVersion);
    all.put("offered", offered);
    all.put("present", present);
    all.put("listed", listed);
    all.put("granted", granted);
    all.put("defaultAccess", hasDefaultAccess);
    all.put("ids", ids);
    return PlainJson.write(all);
  }

  static ImageState decode(long image, String json) {
    Map<String, @Nullable Object> all = PlainJson.parse(json);
    ImageState state = new ImageState(image);
    state.record = PlainJson.number(all.get("record"));
    state.name = String.valueOf(all.get("name"));
    state.pinned = PlainJson.number(all.get("pinned"));
    state.defaultVersion = PlainJson.number(all.get("default"));
    state.offered = PlainJson.number(all.get("offered"));
    PlainJson.texts(all.get("present")).forEach(each -> state.present.add(Long.valueOf(each)));
    state.listed.addAll(PlainJson.texts(all.get("listed")));
    state.granted.addAll(PlainJson.texts(all.get("granted")));
    state.hasDefaultAccess = Boolean.TRUE.equals(all.get("defaultAccess"));
    PlainJson.object(all.get("ids"))
        .forEach((number, id) -> state.ids.put(Long.valueOf(number), String.valueOf(id)));
    return state;
  }
}
