package io.intarsia.library.workspace;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NearestName;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Resolves references to images and versions. */
public final class VersionFinder {
  private static final String UNDELETE_HINT =
      "run 'intarsia list --removed' to see what 'intarsia undelete' can bring back";

  private VersionFinder() {}

  /** A version that is not removed, and its image. */
  public record Found(Image image, Version version) {
    /** {@code NAME@V}. */
    public String name() {
      return image.name() + "@" + version.id().number();
    }

    public int number() {
      return (int) version.id().number();
    }

    public ImageReference reference() {
      return new ImageReference(image.name(), number());
    }

    public Fingerprint manifest() {
      return Fingerprint.read(version.manifest(), 0);
    }
  }

  /** An image's {@link ReadableVersions#view view}; throws unless it has a readable version. */
  public static Image view(ReadableVersions readable, String name) throws IOException {
    Image image = readable.catalog().image(name);
    Image view = image == null ? null : readable.view(image);
    if (view == null) {
      throw missing(readable.permissions(), readable.catalog(), name);
    }
    return view;
  }

  /** Finds an image that is to be changed. It has a version, which need not be readable. */
  public static Image image(ImagePermissions permissions, Catalog catalog, String name)
      throws IOException {
    Image image = catalog.image(name);
    if (image == null || image.versionCount() == 0 || !permissions.maySee(image)) {
      throw missing(permissions, catalog, name);
    }
    return image;
  }

  /** Finds an image by name, even if all its versions are removed. */
  public static Image known(ImagePermissions permissions, Catalog catalog, String name)
      throws IOException {
    Image image = catalog.image(name);
    if (image == null || !permissions.maySee(image)) {
      throw missing(permissions, catalog, name);
    }
    return image;
  }

  private static NoSuchVersionException missing(
      ImagePermissions permissions, Catalog catalog, String name) throws IOException {
    for (LiveEntry live : catalog.liveImages()) {
      if (live.name().equals(name) && permissions.mayUse(live)) {
        return new NoSuchVersionException(
            ("there is no image '%1$s', only a live image: export it with 'intarsia nbd live/%1$s',"
                    + " store it as an image with 'intarsia commit %1$s NEW_IMAGE', or delete it with"
                    + " 'intarsia discard %1$s'")
                .formatted(name));
      }
    }
    Image emptied = catalog.image(name);
    if (emptied != null
        && emptied.versionCount() == 0
        && permissions.maySee(emptied)
        && !catalog.versions(emptied.id(), true).isEmpty()) {
      return new NoSuchVersionException(
          "there is no image '" + name + "': its versions were removed; " + UNDELETE_HINT);
    }
    List<String> others =
        names(permissions, catalog).stream().filter(each -> !each.equals(name)).toList();
    String suggestion = NearestName.question(name, others);
    return new NoSuchVersionException(
        "there is no image '"
            + name
            + "'"
            + (suggestion.isEmpty() ? "; run 'intarsia list' to see all images" : suggestion));
  }

  /** Throws {@link NoSuchVersionException}, as if it were missing, for a forbidden manifest. */
  public static void requireReadable(Workspace workspace, Fingerprint manifest) throws IOException {
    byte[] bytes = manifest.toBytes();
    if (!workspace.read(catalog -> workspace.readable(catalog).containsManifest(bytes))) {
      throw missing(manifest);
    }
  }

  public static NoSuchVersionException missing(Fingerprint manifest) {
    return new NoSuchVersionException("the store has no version with the ID " + manifest.toHex());
  }

  private static List<String> names(ImagePermissions permissions, Catalog catalog)
      throws IOException {
    return catalog.images().stream()
        .filter(image -> image.versionCount() > 0 && permissions.maySee(image))
        .map(Image::name)
        .toList();
  }

  /**
   * Finds a version. A bare name refers to the default version; if there is no such image, it is
   * tried as a prefix of an id or of a disk's SHA-256.
   *
   * @throws NoSuchVersionException if it does not exist, was removed or is not readable
   */
  public static Found version(Workspace workspace, Catalog catalog, ImageReference reference)
      throws IOException {
    if (isId(workspace.permissions(), catalog, reference)) {
      return byId(workspace, catalog, reference.name()).getLast();
    }
    Image image = image(workspace.permissions(), catalog, reference.name());
    ReadableVersions readable = workspace.readable(catalog);
    LocalDate lastDay = reference.lastDay();
    if (lastDay != null && !reference.selectsDefault()) {
      return new Found(image, newest(readable, image, lastDay));
    }
    Integer given = reference.version();
    long number =
        given != null
            ? given
            : Objects.requireNonNull(view(readable, image.name()).defaultVersion());
    Version version =
        readable.contains(image, number)
            ? catalog.version(new VersionId(image.id(), number))
            : null;
    return new Found(image, requirePresent(image, number, version));
  }

  /** Throws {@link NoSuchVersionException} if a version is null or removed. */
  public static Version requirePresent(Image image, long number, @Nullable Version version)
      throws NoSuchVersionException {
    if (version == null) {
      throw new NoSuchVersionException(
          "image '%1$s' has no version %2$d; run 'intarsia versions %1$s' to list its versions"
              .formatted(image.name(), number));
    }
    if (!version.present()) {
      throw new NoSuchVersionException(
          "image '%s' no longer has version %d, which was removed; %s"
              .formatted(image.name(), number, UNDELETE_HINT));
    }
    return version;
  }

  /** The newest version that was checked in up to the end of a day in UTC. */
  private static Version newest(ReadableVersions readable, Image image, LocalDate lastDay)
      throws IOException {
    for (Version version : readable.of(image, false).reversed()) {
      if (!LocalDate.ofInstant(version.created(), ZoneOffset.UTC).isAfter(lastDay)) {
        return version;
      }
    }
    throw new NoSuchVersionException(
        "image '"
            + image.name()
            + "' has no version from "
            + lastDay
            + " or earlier; run 'intarsia versions "
            + image.name()
            + "' to list its versions");
  }

  /** Finds a version, using the records if the catalog is damaged. */
  public static Found version(Workspace workspace, ImageReference reference) throws IOException {
    return workspace.read(catalog -> version(workspace, catalog, reference));
  }

  /** The version that a reference names; fails for an id that several versions have. */
  public static Found onlyVersion(Workspace workspace, Catalog catalog, ImageReference reference)
      throws IOException {
    if (isId(workspace.permissions(), catalog, reference)) {
      List<Found> all = byId(workspace, catalog, reference.name());
      if (all.size() > 1) {
        throw new LibraryException(
            "'"
                + reference
                + "' matches several versions: specify one of "
                + VersionIds.names(all));
      }
      return all.getFirst();
    }
    return version(workspace, catalog, reference);
  }

  /** The readable versions, or only the default ones, by image name and number. */
  public static List<Found> readable(ReadableVersions readable, boolean defaultOnly)
      throws IOException {
    return defaultOnly ? defaults(readable) : present(readable);
  }

  /** Like {@link #readable}, but kept in the {@link ReportCache}, for searches and the like. */
  public static List<Found> cachedReadable(Workspace workspace, boolean defaultOnly)
      throws IOException {
    return workspace
        .reports()
        .get(
            workspace,
            defaultOnly ? "default versions" : "present versions",
            "",
            _ ->
                List.copyOf(
                    workspace.read(catalog -> readable(workspace.readable(catalog), defaultOnly))));
  }

  private static List<Found> defaults(ReadableVersions readable) throws IOException {
    List<Found> found = new ArrayList<>();
    for (Catalog.ImageDefault each : readable.catalog().defaults()) {
      Image image = readable.view(each.image());
      if (image != null && readable.contains(image, each.version().id().number())) {
        found.add(new Found(image, each.version()));
      } else if (image != null) {
        readable.newest(image, 1).forEach(newest -> found.add(new Found(image, newest)));
      }
    }
    return found;
  }

  private static List<Found> present(ReadableVersions readable) throws IOException {
    Catalog catalog = readable.catalog();
    Map<Long, List<Version>> byImage =
        catalog.presentVersions().stream()
            .collect(Collectors.groupingBy(version -> version.id().imageId()));
    List<Found> found = new ArrayList<>();
    for (Image image : readable.views(catalog.images())) {
      for (Version version : byImage.getOrDefault(image.id(), List.of())) {
        if (readable.contains(image, version.id().number())) {
          found.add(new Found(image, version));
        }
      }
    }
    return found;
  }

  /** The versions with that id, or with a disk or image file of that SHA-256, oldest first. */
  public static List<ImageReference> withSha256(Workspace workspace, String sha256)
      throws IOException {
    return workspace.read(catalog -> VersionIds.find(workspace, catalog, sha256)).stream()
        .map(VersionFinder.Found::reference)
        .toList();
  }

  private static boolean isId(
      ImagePermissions permissions, Catalog catalog, ImageReference reference) throws IOException {
    if (!VersionIds.mayBeId(reference)) {
      return false;
    }
    Image image = catalog.image(reference.name());
    return image == null || image.versionCount() == 0 || !permissions.maySee(image);
  }

  private static List<Found> byId(Workspace workspace, Catalog catalog, String digits)
      throws IOException {
    List<Found> all = VersionIds.find(workspace, catalog, digits);
    if (all.isEmpty()) {
      throw new NoSuchVersionException(
          "no image or version matches '"
              + digits
              + "'; a SHA-256 is recognized only after 'intarsia digest' has computed it");
    }
    return all;
  }
}
