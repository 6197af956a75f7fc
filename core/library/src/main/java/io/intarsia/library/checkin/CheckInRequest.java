package io.intarsia.library.checkin;

import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.reference.ImageReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What to check in, and how.
 *
 * @param file an image file or block device; null for standard input
 * @param name the image's name, valid by {@link ImageReference}'s rules
 * @param format container format, or null to recognise it by content
 * @param derivedFrom the version that this one was made from, or null
 * @param drop what else is stored as zeros
 * @param index whether to look for file systems; without, everything is stored as blocks
 * @param allowedBacking backing files that the image may name, and folders of such
 * @param message free text for people, or null
 * @param ignoreWriters whether to read a file that another program has open for writing; one that
 *     changes while it is read is refused all the same
 * @param skipManifest whether an appliance is taken although its files are not those of its
 *     manifest
 * @param backing the stored version whose disk is the one below a qcow2 image that holds only
 *     differences, or null: then the file that the image names is
 * @param keepDefault whether the bare name goes on meaning the version that it meant before
 * @param reuse whether a version that is there, of whatever image, is the result where it has the
 *     same disks; then nothing is added
 * @param keepFile whether the image file itself comes back, too: {@link
 *     io.intarsia.library.Library#openFile}
 */
public record CheckInRequest(
    @Nullable Path file,
    String name,
    @Nullable String format,
    @Nullable ImageReference derivedFrom,
    FreeSpace freeSpace,
    Set<Junk> drop,
    boolean index,
    List<Path> allowedBacking,
    @Nullable String message,
    boolean ignoreWriters,
    boolean skipManifest,
    @Nullable ImageReference backing,
    boolean keepDefault,
    boolean reuse,
    boolean keepFile) {
  public CheckInRequest {
    drop = Set.copyOf(drop);
    allowedBacking = List.copyOf(allowedBacking);
  }

  /** A check-in that keeps the disks, and of their container only what it says of them. */
  public CheckInRequest(
      @Nullable Path file,
      String name,
      @Nullable String format,
      @Nullable ImageReference derivedFrom,
      FreeSpace freeSpace,
      Set<Junk> drop,
      boolean index,
      List<Path> allowedBacking,
      @Nullable String message,
      boolean ignoreWriters,
      boolean skipManifest,
      @Nullable ImageReference backing,
      boolean keepDefault,
      boolean reuse) {
    this(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        backing,
        keepDefault,
        reuse,
        false);
  }

  /** A check-in that always makes a new version. */
  public CheckInRequest(
      @Nullable Path file,
      String name,
      @Nullable String format,
      @Nullable ImageReference derivedFrom,
      FreeSpace freeSpace,
      Set<Junk> drop,
      boolean index,
      List<Path> allowedBacking,
      @Nullable String message,
      boolean ignoreWriters,
      boolean skipManifest,
      @Nullable ImageReference backing,
      boolean keepDefault) {
    this(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        backing,
        keepDefault,
        false);
  }

  /** A check-in whose version the bare name means, unless another one was set. */
  public CheckInRequest(
      @Nullable Path file,
      String name,
      @Nullable String format,
      @Nullable ImageReference derivedFrom,
      FreeSpace freeSpace,
      Set<Junk> drop,
      boolean index,
      List<Path> allowedBacking,
      @Nullable String message,
      boolean ignoreWriters,
      boolean skipManifest,
      @Nullable ImageReference backing) {
    this(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        backing,
        false);
  }

  /** A check-in of an image that holds a whole disk, or names the file below. */
  public CheckInRequest(
      @Nullable Path file,
      String name,
      @Nullable String format,
      @Nullable ImageReference derivedFrom,
      FreeSpace freeSpace,
      Set<Junk> drop,
      boolean index,
      List<Path> allowedBacking,
      @Nullable String message,
      boolean ignoreWriters,
      boolean skipManifest) {
    this(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        null);
  }

  /** A check-in that refuses files which are open for writing, and believes manifests. */
  public CheckInRequest(
      @Nullable Path file,
      String name,
      @Nullable String format,
      @Nullable ImageReference derivedFrom,
      FreeSpace freeSpace,
      Set<Junk> drop,
      boolean index,
      List<Path> allowedBacking,
      @Nullable String message) {
    this(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        false,
        false);
  }

  /** A check-in with all defaults. */
  public static CheckInRequest of(Path file, String name) {
    return new CheckInRequest(
        file, name, null, null, FreeSpace.KEEP, Set.of(), true, List.of(), null);
  }

  /** The same check-in of a version that was made from another one. */
  public CheckInRequest withDerivedFrom(@Nullable ImageReference version) {
    return new CheckInRequest(
        file,
        name,
        format,
        version,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        backing,
        keepDefault,
        reuse,
        keepFile);
  }

  /** The same check-in of an image that holds only differences to a stored version. */
  public CheckInRequest withBacking(ImageReference version) {
    return new CheckInRequest(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        version,
        keepDefault,
        reuse,
        keepFile);
  }

  /** The same check-in of an image that is given by other means than paths. */
  public CheckInRequest withoutPaths() {
    return new CheckInRequest(
        null,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        List.of(),
        message,
        ignoreWriters,
        skipManifest,
        backing,
        keepDefault,
        reuse,
        keepFile);
  }

  /** The same check-in that leaves the bare name its meaning, or not. */
  public CheckInRequest withKeepDefault(boolean keep) {
    return new CheckInRequest(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        backing,
        keep,
        reuse,
        keepFile);
  }

  /** The same check-in that keeps the image file, too. */
  public CheckInRequest withFileKept() {
    return new CheckInRequest(
        file,
        name,
        format,
        derivedFrom,
        freeSpace,
        drop,
        index,
        allowedBacking,
        message,
        ignoreWriters,
        skipManifest,
        backing,
        keepDefault,
        reuse,
        true);
  }
}
