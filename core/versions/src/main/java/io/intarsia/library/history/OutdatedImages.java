package io.intarsia.library.history;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the images with an ancestor that is no longer a default version. It visits each version
 * once.
 */
public final class OutdatedImages {
  /** The images that have a version and that the user may read, by id. */
  private final Map<Long, Image> images = new LinkedHashMap<>();

  /** For each version, the outdated versions among itself and its ancestors. */
  private final Map<VersionId, @Nullable OldBase> oldBases = new HashMap<>();

  /** For each version, its nearest ancestor in another readable image. */
  private final Map<VersionId, @Nullable VersionId> parents = new HashMap<>();

  /**
   * The versions that are hidden from the user, or reach their entry in {@link #parents} through
   * one.
   */
  private final Set<VersionId> behindHidden = new HashSet<>();

  private final Set<Long> withOldVersions = new HashSet<>();

  /** The default version of each image, by the image's id. */
  private final Map<Long, Version> defaults = new HashMap<>();

  /** The versions that another image is derived from. */
  private final Set<VersionId> usedAsBase = new HashSet<>();

  private final ReleaseStates states;
  private final ObjectSource objects;

  /**
   * A list of versions that are superseded or withdrawn, the nearest first. Only the nearest
   * ancestor of each image counts. Lists share their ends.
   */
  private record OldBase(VersionId version, boolean isWithdrawn, @Nullable OldBase next) {}

  private OutdatedImages(Collection<Image> readable, Catalog catalog, ObjectSource objects) {
    readable.forEach(image -> images.put(image.id(), image));
    this.states = new ReleaseStates(catalog);
    this.objects = objects;
  }

  /** The outdated images, by name. */
  public static List<OutdatedImage> of(ReadableVersions readable, ObjectSource objects)
      throws IOException {
    Catalog catalog = readable.catalog();
    Collection<Image> images = readable.views(catalog.images());
    List<Version> all = new ArrayList<>();
    catalog.eachVersion(all::add);
    return among(images, catalog, Parents.link(catalog, all), objects);
  }

  /** The same for a caller that has all versions, with parents before their children. */
  public static List<OutdatedImage> among(
      Collection<Image> readable, Catalog catalog, List<Version> all, ObjectSource objects)
      throws IOException {
    OutdatedImages search = new OutdatedImages(readable, catalog, objects);
    all.forEach(search::index);
    for (Version version : all) {
      search.visit(version);
    }
    return search.found();
  }

  /** The outdated images, once all versions have been visited. */
  private List<OutdatedImage> found() {
    List<OutdatedImage> outdated = new ArrayList<>();
    for (Image image : images.values()) {
      VersionId version = new VersionId(image.id(), defaultOf(image));
      OldBase old = oldBases.get(version);
      VersionId parent = parents.get(version);
      if (old != null && parent != null) {
        // A rebase onto a more distant ancestor would cut the image off from its parent.
        Image base = imageOf(parent);
        String waitsFor = parent.equals(old.version) ? null : base.name();
        outdated.add(
            new OutdatedImage(
                image.name(),
                (int) version.number(),
                name(parent),
                base.name() + "@" + defaultOf(base),
                behindHidden.contains(version) ? ProvenanceNode.NOT_VISIBLE : waitsFor,
                withdrawn(old)));
      }
    }
    return outdated;
  }

  private @Nullable String withdrawn(OldBase bases) {
    for (OldBase each = bases; each != null; each = each.next) {
      if (each.isWithdrawn) {
        return name(each.version);
      }
    }
    return null;
  }

  private String name(VersionId version) {
    return imageOf(version).name() + "@" + version.number();
  }

  private Image imageOf(VersionId version) {
    return Objects.requireNonNull(images.get(version.imageId()));
  }

  private void index(Version each) {
    Image image = images.get(each.id().imageId());
    if (image != null && defaultOf(image) == each.id().number()) {
      defaults.put(image.id(), each);
    }
    VersionId parent = each.derivedFrom();
    if (parent != null && parent.imageId() != each.id().imageId()) {
      usedAsBase.add(parent);
    }
  }

  /** Whether a base version has the same disks as its image's default version. */
  private boolean equalsDefault(Version base) {
    Version current = defaults.get(base.id().imageId());
    if (current == null || !usedAsBase.contains(base.id())) {
      return false;
    }
    try {
      // Equal disks may have come in different files, which the manifests then include.
      return Arrays.equals(base.manifest(), current.manifest())
          || (base.present()
              && base.sizes().dataBytes() == current.sizes().dataBytes()
              && disks(base).equals(disks(current)));
    } catch (IOException e) {
      DebugLog.ignored("cannot compare two versions of a base image", e);
      return false;
    }
  }

  private List<Fingerprint> disks(Version version) throws IOException {
    return ImageManifest.get(objects, Fingerprint.read(version.manifest(), 0)).disks();
  }

  /** Visits a version; parents must be visited before their children. */
  private void visit(Version each) throws IOException {
    VersionId version = each.id();
    VersionId parent = each.derivedFrom();
    OldBase bases = parent == null ? null : oldBases.get(parent);
    if (withOldVersions.contains(version.imageId())) {
      bases = without(bases, version.imageId());
    }
    Image image = images.get(version.imageId());
    // With outdated ancestors of its own, an equal version still has to be replaced.
    if (image != null
        && (defaultOf(image) > version.number() || isPassedOver(each, image))
        && (bases != null || !equalsDefault(each))) {
      withOldVersions.add(image.id());
      boolean isWithdrawn = isPassedOver(each, image) && !states.isSuperseded(version);
      bases = new OldBase(version, isWithdrawn, bases);
    }
    oldBases.put(version, bases);
    boolean isBehindHidden = image == null && each.present();
    while (parent != null
        && (parent.imageId() == version.imageId() || !images.containsKey(parent.imageId()))) {
      isBehindHidden |= behindHidden.contains(parent);
      parent = parents.get(parent);
    }
    if (isBehindHidden) {
      behindHidden.add(version);
    }
    parents.put(version, parent);
  }

  /** A higher number alone is not enough: a version from another store may be older despite it. */
  private static boolean isPassedOver(Version version, Image image) {
    return version.id().number() > defaultOf(image)
        && (image.chosenDefault() != null || !version.present());
  }

  private static @Nullable OldBase without(@Nullable OldBase bases, long imageId) {
    List<OldBase> nearer = new ArrayList<>();
    for (OldBase each = bases; each != null; each = each.next) {
      if (each.version.imageId() == imageId) {
        OldBase rest = each.next;
        for (OldBase kept : nearer.reversed()) {
          rest = new OldBase(kept.version, kept.isWithdrawn, rest);
        }
        return rest;
      }
      nearer.add(each);
    }
    return bases;
  }

  private static long defaultOf(Image image) {
    return Objects.requireNonNull(image.defaultVersion());
  }
}
