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
import io.intarsia.library.release.UnreleasedIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which versions a user may read: the image's access list, the version's OpenStack record
 * and its {@linkplain UnreleasedVersions state} must all allow it. Any other version appears not to
 * exist. An instance serves one operation.
 */
public final class ReadableVersions {
  private final ImagePermissions permissions;
  private final Catalog catalog;
  private final CloudCatalog cloud;
  private final UnreleasedIndex index;
  private final UnreleasedVersions unreleased;

  public ReadableVersions(
      ImagePermissions permissions, Catalog catalog, CloudCatalog cloud, UnreleasedIndex index) {
    this.permissions = permissions;
    this.catalog = catalog;
    this.cloud = cloud;
    this.index = index;
    this.unreleased = new UnreleasedVersions(permissions, catalog, index);
  }

  public ReadableVersions forUser(Principal user) {
    return new ReadableVersions(new ImagePermissions(user), catalog, cloud, index);
  }

  public ImagePermissions permissions() {
    return permissions;
  }

  public Catalog catalog() {
    return catalog;
  }

  public CloudCatalog cloud() {
    return cloud;
  }

  /** Whether the user may read a version, which may have been removed. */
  public boolean contains(Image image, long number) throws IOException {
    Principal user = permissions.principal();
    return permissions.maySee(image)
        && (user.administrator()
            || (cloud.allowsReading(user.name(), user.groups(), image, number)
                && !hidesUnreleased(image, number)));
  }

  /** A project gets what the cloud offers, which includes an upload to a pinned image. */
  private boolean hidesUnreleased(Image image, long number) throws IOException {
    return number > 0
        && !(permissions.isProjectUser() && cloud.exists())
        && unreleased.hides(image, number);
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
    return isUnaffectedByCloud(image)
        ? newest(image, limit, unreleased.hidden(image))
        : of(image, false).reversed().stream().limit(limit).toList();
  }

  private List<Version> newest(Image image, int limit, Set<Long> hidden) throws IOException {
    return catalog.newestVersions(image.id(), (long) limit + hidden.size()).stream()
        .filter(each -> !hidden.contains(each.id().number()))
        .limit(limit)
        .toList();
  }

  /** Avoids reading an image's history where OpenStack cannot hide any of it. */
  private boolean isUnaffectedByCloud(Image image) throws IOException {
    return permissions.maySee(image)
        && (permissions.principal().administrator() || !cloud.exists());
  }

  /**
   * An image as if it had only its readable versions; null if there are none. The result is for
   * display: changes must be based on the catalog's entry.
   */
  public @Nullable Image view(Image image) throws IOException {
    if (!isUnaffectedByCloud(image)) {
      List<Long> numbers = of(image, false).stream().map(each -> each.id().number()).toList();
      return numbers.isEmpty()
          ? null
          : view(image, numbers.size(), numbers.getLast(), numbers::contains);
    }
    Set<Long> hidden = unreleased.hidden(image);
    if (hidden.isEmpty()) {
      return image.versionCount() == 0 ? null : image;
    }
    List<Version> newest = newest(image, 1, hidden);
    long count = Math.max(1, image.versionCount() - hidden.size()); // the entry may be older
    return newest.isEmpty()
        ? null
        : view(image, count, newest.getFirst().id().number(), each -> !hidden.contains(each));
  }

  private Image view(Image image, long count, long newest, Predicate<Long> isReadable) {
    Long chosen = image.chosenDefault();
    return new Image(
        image.id(),
        image.name(),
        image.owner(),
        image.created(),
        chosen != null && isReadable.test(chosen) ? chosen : null,
        image.locked(),
        count,
        newest,
        details(image, isReadable));
  }

  private ImageDetails details(Image image, Predicate<Long> isReadable) {
    ImageDetails all = image.details();
    Map<String, AccessRight> access = new HashMap<>(all.access());
    if (!permissions.seesAllGrants(image)) {
      access.keySet().removeIf(subject -> !permissions.appliesToUser(subject));
    }
    Set<Long> protectedVersions = new HashSet<>(all.protectedVersions());
    protectedVersions.removeIf(isReadable.negate());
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
   * The entries of an access list that OpenStack limits for no version of the image. Use these
   * wherever the list is enforced without the OpenStack records, as by the kernel or by another
   * store.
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
