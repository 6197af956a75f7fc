package io.intarsia.library.history;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the lists of images and versions that a user may see. */
public record VersionLists(
    ReadableVersions readable,
    Catalog catalog,
    DamageMarks marks,
    ImagesById known,
    ReleaseStates states) {

  public VersionLists(
      ReadableVersions readable, Catalog catalog, DamageMarks marks, ImagesById known) {
    this(readable, catalog, marks, known, new ReleaseStates(catalog));
  }

  @FunctionalInterface
  public interface Query<T> {
    T of(VersionLists lists) throws IOException;
  }

  public static <T> T read(Workspace workspace, Query<T> query) throws IOException {
    DamageMarks marks = KnownDamage.of(workspace);
    return workspace.read(catalog ->
        query.of(
            new VersionLists(
                workspace.readable(catalog), catalog, marks, new ImagesById(catalog))));
  }

  /** Images that have a version, by name. */
  public List<ImageSummary> images() throws IOException {
    List<ImageSummary> summaries = new ArrayList<>();
    for (VersionFinder.Found found : VersionFinder.readable(readable, true)) {
      summaries.add(imageSummary(found.image(), found.version()));
    }
    return summaries;
  }

  /** The readable images as catalog entries, without their versions. */
  public static Map<String, Image> byName(ReadableVersions readable, Iterable<Image> all)
      throws IOException {
    Map<String, Image> images = new LinkedHashMap<>();
    readable.views(all).forEach(image -> images.put(image.name(), image));
    return images;
  }

  /** Those who manage an image get its summary even if all its versions are deactivated. */
  public ImageSummary image(String name) throws IOException {
    Image whole = VersionFinder.image(readable.permissions(), catalog, name);
    Image image =
        readable.permissions().has(AccessRight.WRITE, whole)
            ? Objects.requireNonNullElse(readable.view(whole), whole)
            : VersionFinder.view(readable, name);
    VersionId id = new VersionId(image.id(), Objects.requireNonNull(image.defaultVersion()));
    return imageSummary(image, Objects.requireNonNull(catalog.version(id)));
  }

  public ImageSummary imageSummary(Image image, Version version) throws IOException {
    return new ImageSummary(
        image.name(),
        image.owner(),
        (int) image.versionCount(),
        (int) version.id().number(),
        version.sizes().virtualBytes(),
        time(version.created()),
        image.locked(),
        damaged(image),
        image.details(),
        image.id(),
        states.isPinnedByUser(image));
  }

  /** The removed versions of one image, or all if the name is null, by image and age. */
  public List<VersionSummary> removed(@Nullable String name) throws IOException {
    List<Image> images =
        name == null
            ? catalog.images()
            : List.of(VersionFinder.known(readable.permissions(), catalog, name));
    List<VersionSummary> summaries = new ArrayList<>();
    for (Image image : images) {
      for (Version version : readable.of(image, true)) {
        if (!version.present()) {
          summaries.add(summary(image, version));
        }
      }
    }
    return summaries;
  }

  private List<Integer> damaged(Image image) throws IOException {
    List<Integer> numbers = new ArrayList<>();
    for (VersionId id : marks.versions().keySet()) {
      Version version = id.imageId() == image.id() ? catalog.version(id) : null;
      if (version != null && version.present() && readable.contains(image, id.number())) {
        numbers.add((int) id.number());
      }
    }
    numbers.sort(null);
    return numbers;
  }

  /** Versions of an image that are not removed, oldest first. */
  public List<VersionSummary> versions(String name) throws IOException {
    Image image = VersionFinder.view(readable, name);
    List<VersionSummary> summaries = new ArrayList<>();
    for (Version version : readable.of(image, false)) {
      summaries.add(summary(image, version));
    }
    return summaries;
  }

  /** The same for all images, by name. */
  public List<VersionSummary> allVersions(boolean defaultOnly) throws IOException {
    List<VersionSummary> summaries = new ArrayList<>();
    for (Image image : readable.views(catalog.images())) {
      for (Version version : readable.of(image, false)) {
        if (!defaultOnly || Objects.equals(image.defaultVersion(), version.id().number())) {
          summaries.add(summary(image, version));
        }
      }
    }
    return summaries;
  }

  /** Up to {@code limit} versions of an image that are not removed, newest first. */
  public List<VersionSummary> newest(String name, int limit) throws IOException {
    Image image = VersionFinder.view(readable, name);
    List<VersionSummary> summaries = new ArrayList<>();
    for (Version version : readable.newest(image, limit)) {
      summaries.add(summary(image, version));
    }
    return summaries;
  }

  public static List<String> notes(Workspace workspace, String name) throws IOException {
    List<String> notes = new ArrayList<>();
    List<Version> versions =
        workspace.read(catalog -> {
          ReadableVersions readable = workspace.readable(catalog);
          return readable.of(VersionFinder.image(readable.permissions(), catalog, name), false);
        });
    for (Version version : versions) {
      notes.addAll(VersionRecordCodec.decode(workspace.readRecord(version.recordNumber())).notes());
    }
    return notes;
  }

  /** An image with a damaged record is included, so that the caller reports it under its name. */
  public static List<String> imagesWithNote(Workspace workspace, String prefix) throws IOException {
    return workspace.read(catalog -> {
      Set<String> names = new LinkedHashSet<>();
      for (VersionFinder.Found found : VersionFinder.readable(workspace.readable(catalog), false)) {
        try {
          VersionRecord added = workspace.decodedRecord(catalog, found.version().recordNumber());
          if (added.notes().stream().anyMatch(note -> note.startsWith(prefix))) {
            names.add(found.image().name());
          }
        } catch (StoreException e) {
          names.add(found.image().name());
        }
      }
      return List.copyOf(names);
    });
  }

  /** Versions that are derived from a version of this image and belong to other images. */
  public List<VersionSummary> derived(String name) throws IOException {
    Image base = VersionFinder.view(readable, name);
    List<VersionSummary> summaries = new ArrayList<>();
    for (Version version : readable.of(base, true)) {
      for (Version child : catalog.children(version.id())) {
        Image image = child.id().imageId() == base.id() ? null : known.get(child.id().imageId());
        if (image != null && child.present() && readable.contains(image, child.id().number())) {
          summaries.add(summary(image, child));
        }
      }
    }
    return summaries;
  }

  public VersionSummary summary(Image image, Version version) throws IOException {
    return new VersionSummary(
        image.name(),
        (int) version.id().number(),
        HexFormat.of().formatHex(version.manifest()),
        time(version.created()),
        name(readable, known, new Parents(catalog).of(version)),
        version.message(),
        version.sizes().virtualBytes(),
        version.sizes().dataBytes(),
        version.sizes().newFileBytes() + version.sizes().newSkeletonBytes(),
        version.sizes().storedBytes(),
        Objects.equals(image.defaultVersion(), version.id().number()),
        marks.lost(version.id()),
        author(image, version),
        version.removedAt() == null ? null : time(version.removedAt()),
        image.details().isProtected(version.id().number()),
        states.status(image, version),
        states.holdReason(version));
  }

  /**
   * Older releases recorded only the creator of the image, who is the author of its first version.
   */
  private @Nullable String author(Image image, Version version) throws IOException {
    RecordAuthor author = catalog.author(version.recordNumber());
    if (author != null) {
      return author.name();
    }
    return version.id().number() == 1 ? image.owner() : null;
  }

  /** {@code NAME@V}, or null if there is none or the user may not see it. */
  static @Nullable String name(ReadableVersions readable, ImagesById known, @Nullable VersionId id)
      throws IOException {
    Image image = id == null ? null : known.get(id.imageId());
    return image == null || id == null || !readable.contains(image, id.number())
        ? null
        : image.name() + "@" + id.number();
  }

  /** RFC 3339. */
  static String time(Instant instant) {
    return DateTimeFormatter.ISO_INSTANT.format(instant);
  }
}
