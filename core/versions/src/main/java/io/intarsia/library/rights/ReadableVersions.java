package io.intarsia.library.rights;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.cloud.CloudCatalog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which versions a user may read: both the image's access list and the version's OpenStack
 * record must allow it. Any other version appears not to exist. An instance serves one operation.
 */
public record ReadableVersions(ImagePermissions permissions, Catalog catalog, CloudCatalog cloud) {
  /** Whether the user may read a version, which may have been removed. */
  public boolean contains(Image image, long number) throws IOException {
    Principal user = permissions.principal();
    return permissions.maySee(image)
        && (user.administrator() || cloud.allowsReading(user.name(), user.groups(), image, number));
  }

  public boolean contains(VersionId version) throws IOException {
    Image image = catalog.image(version.imageId());
    return image != null && contains(image, version.number());
  }

  /** Whether the user is a project that an image's list admits only by {@code access.default}. */
  public boolean excludes(Image image) throws IOException {
    String user = permissions.principal().name();
    return permissions.isProjectUser()
        && !user.equals(image.owner())
        && !image.details().access().containsKey(user)
        && cloud.exists()
        && cloud.hasDefaultAccess(image)
        && of(image, false).isEmpty();
  }

  /**
   * Whether the user may read the data of an image manifest. It must belong to a readable version
   * (even a removed one), or back one of the user's live images.
   *
   * @param manifest the 32-byte fingerprint
   */
  public boolean containsManifest(byte[] manifest) throws IOException {
    Principal user = permissions.principal();
    if (user.administrator() && !user.isLimited()) {
      return true;
    }
    for (LiveEntry live : catalog.liveImages()) {
      LiveBase base = live.base();
      if (base != null && Arrays.equals(base.manifest(), manifest) && permissions.mayUse(live)) {
        return true;
      }
    }
    for (Version version : catalog.versionsWithManifest(manifest)) {
      if (contains(version.id())) {
        return true;
      }
    }
    return false;
  }

  /** The readable versions of an image, oldest first. */
  public List<Version> of(Image image, boolean includeRemoved) throws IOException {
    List<Version> readable = new ArrayList<>();
    if (permissions.maySee(image)) {
      for (Version version : catalog.versions(image.id(), includeRemoved)) {
        if (contains(image, version.id().number())) {
          readable.add(version);
        }
      }
    }
    return readable;
  }

  /** Up to {@code limit} readable versions that are not removed, newest first. */
  public List<Version> newest(Image image, int limit) throws IOException {
    return containsAll(image)
        ? catalog.newestVersions(image.id(), limit)
        : of(image, false).reversed().stream().limit(limit).toList();
  }

  /** Avoids reading an image's history where OpenStack cannot hide any of it. */
  private boolean containsAll(Image image) throws IOException {
    return permissions.maySee(image)
        && (permissions.principal().administrator() || !cloud.exists());
  }

  /**
   * An image as if it had only its readable versions; null if there are none. The result is for
   * display: changes must be based on the catalog's entry.
   */
  public @Nullable Image view(Image image) throws IOException {
    if (containsAll(image)) {
      return image.versionCount() == 0 ? null : image;
    }
    List<Long> numbers = of(image, false).stream().map(each -> each.id().number()).toList();
    if (numbers.isEmpty()) {
      return null;
    }
    Long chosen = image.chosenDefault();
    return new Image(
        image.id(),
        image.name(),
        image.owner(),
        image.created(),
        chosen != null && numbers.contains(chosen) ? chosen : null,
        image.locked(),
        numbers.size(),
        numbers.getLast(),
        details(image, numbers));
  }

  private ImageDetails details(Image image, List<Long> numbers) {
    ImageDetails all = image.details();
    Map<String, AccessRight> access = new HashMap<>(all.access());
    if (!permissions.seesAllGrants(image)) {
      access.keySet().removeIf(subject -> !permissions.appliesToUser(subject));
    }
    Set<Long> protectedVersions = new HashSet<>(numbers);
    protectedVersions.retainAll(all.protectedVersions());
    return new ImageDetails(access, all.description(), all.labels(), all.lock(), protectedVersions);
  }

  /** The {@link #view views} of the images that have a readable version, in the same order. */
  public List<Image> views(Iterable<Image> images) throws IOException {
    List<Image> views = new ArrayList<>();
    for (Image image : images) {
      Image view = view(image);
      if (view != null) {
        views.add(view);
      }
    }
    return views;
  }

  /**
   * The entries of an access list that hold for every version of the image. Use these wherever the
   * list is enforced without the OpenStack records, as by the kernel or by another store.
   */
  public Map<String, AccessRight> grantsForAllVersions(Image image) throws IOException {
    Map<String, AccessRight> grants = new HashMap<>(image.details().access());
    if (grants.isEmpty() || !cloud.exists()) {
      return grants;
    }
    for (Version version : of(image, false)) {
      for (String subject : List.copyOf(grants.keySet())) {
        boolean isGroup = subject.startsWith("@");
        Set<String> groups = isGroup ? Set.of(subject.substring(1)) : Set.of();
        if (!cloud.allowsReading(isGroup ? "" : subject, groups, image, version.id().number())) {
          grants.remove(subject);
        }
      }
    }
    return grants;
  }
}
