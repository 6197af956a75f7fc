package io.intarsia.library.checkin;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The source and options of a check-in. Create one with {@link #of} or {@link #builder}.
 *
 * @param file an image file or block device; null for standard input
 * @param name the image name, which must be valid for {@link ImageReference}
 * @param format the container format, or null to detect it
 * @param derivedFrom the parent version, or null
 * @param drop additional data to store as zeros
 * @param index whether to index file systems; if false, everything is stored as blocks
 * @param allowedBacking backing files that the image may refer to, or directories that contain them
 * @param message free text, or null
 * @param ignoreWriters whether to read a file that another program has open for writing; a file
 *     that changes during the check-in is still rejected
 * @param skipManifest whether to accept an appliance whose files do not match its manifest
 * @param backing the stored version to use as the backing disk of a qcow2 overlay; null to use the
 *     backing file named in the image
 * @param keepDefault whether to keep the current default version
 * @param reuse whether to return an existing version of any image that has identical disks, instead
 *     of adding a new one
 * @param keepFile whether to also keep the original image file, for {@link
 *     io.intarsia.library.Library#openFile}
 * @param notes remarks to store with the version, after those about its container
 * @param newestSeen the number of the image's newest version when the work on this one began, or 0
 *     if it had none. Null if that is unknown
 * @param trust that of the source, which only ever lowers the version's. Null stands for a file
 *     that the user vouches for, or for a guest's data if the disks are given as changes or as a VM
 * @param patchStep how {@code patch} has made the changes; null for any other check-in
 * @param release what else decides whether it becomes the default; null if nothing does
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
    boolean keepFile,
    List<String> notes,
    @Nullable Integer newestSeen,
    @Nullable VersionTrust trust,
    VersionStatus.@Nullable PatchStep patchStep,
    @Nullable ReleaseRequest release) {
  public CheckInRequest {
    drop = Set.copyOf(drop);
    allowedBacking = List.copyOf(allowedBacking);
    notes = List.copyOf(notes);
  }

  /** Creates a request with default options. */
  public static CheckInRequest of(Path file, String name) {
    return builder(name).file(file).build();
  }

  /** Returns a builder with default options: no file, free space kept, and file systems indexed. */
  public static Builder builder(String name) {
    return new Builder(name);
  }

  /** Returns a builder that starts with the values of this request. */
  public Builder toBuilder() {
    return builder(name)
        .file(file)
        .format(format)
        .derivedFrom(derivedFrom)
        .freeSpace(freeSpace)
        .drop(drop)
        .index(index)
        .allowedBacking(allowedBacking)
        .message(message)
        .ignoreWriters(ignoreWriters)
        .skipManifest(skipManifest)
        .backing(backing)
        .keepDefault(keepDefault)
        .reuse(reuse)
        .keepFile(keepFile)
        .notes(notes)
        .newestSeen(newestSeen)
        .trust(trust)
        .release(release)
        .patchStep(patchStep);
  }

  /** Returns a copy with the given parent version. */
  public CheckInRequest withDerivedFrom(@Nullable ImageReference version) {
    return toBuilder().derivedFrom(version).build();
  }

  /** Returns a copy for an overlay that is backed by the given stored version. */
  public CheckInRequest withBacking(ImageReference version) {
    return toBuilder().backing(version).build();
  }

  /** Returns a copy without host paths, for an image that is supplied in another way. */
  public CheckInRequest withoutPaths() {
    return toBuilder().file(null).allowedBacking(List.of()).build();
  }

  /** Returns a copy with the given value of {@link #keepDefault}. */
  public CheckInRequest withKeepDefault(boolean keep) {
    return toBuilder().keepDefault(keep).build();
  }

  /** The {@link #release}, with the hold that the other components ask for. */
  public ReleaseRequest releaseOptions() {
    ReleaseRequest given = Objects.requireNonNullElse(release, ReleaseRequest.NONE);
    if (patchStep != null) {
      return given.withHold(HoldReason.Cause.PATCH);
    }
    return keepDefault && given.hold() == null
        ? given.withHold(HoldReason.Cause.KEEP_DEFAULT)
        : given;
  }

  /** Whether the check-in finds out by itself what the file contains. */
  public boolean detectsFormat() {
    return format == null && index;
  }

  /** Returns a copy that also keeps the original image file. */
  public CheckInRequest withFileKept() {
    return toBuilder().keepFile(true).build();
  }

  /** Builds a request. Each method sets the component of the same name. Not thread-safe. */
  public static final class Builder {
    private @Nullable Path file;
    private final String name;
    private @Nullable String format;
    private @Nullable ImageReference derivedFrom;
    private FreeSpace freeSpace = FreeSpace.KEEP;
    private Set<Junk> drop = Set.of();
    private boolean index = true;
    private List<Path> allowedBacking = List.of();
    private @Nullable String message;
    private boolean ignoreWriters;
    private boolean skipManifest;
    private @Nullable ImageReference backing;
    private boolean keepDefault;
    private boolean reuse;
    private boolean keepFile;
    private List<String> notes = List.of();
    private @Nullable Integer newestSeen;
    private @Nullable VersionTrust trust;
    private VersionStatus.@Nullable PatchStep patchStep;

    private @Nullable ReleaseRequest release;

    private Builder(String name) {
      this.name = name;
    }

    public Builder file(@Nullable Path file) {
      this.file = file;
      return this;
    }

    public Builder format(@Nullable String format) {
      this.format = format;
      return this;
    }

    public Builder derivedFrom(@Nullable ImageReference derivedFrom) {
      this.derivedFrom = derivedFrom;
      return this;
    }

    public Builder freeSpace(FreeSpace freeSpace) {
      this.freeSpace = freeSpace;
      return this;
    }

    public Builder drop(Set<Junk> drop) {
      this.drop = drop;
      return this;
    }

    public Builder index(boolean index) {
      this.index = index;
      return this;
    }

    public Builder allowedBacking(List<Path> allowedBacking) {
      this.allowedBacking = allowedBacking;
      return this;
    }

    public Builder message(@Nullable String message) {
      this.message = message;
      return this;
    }

    public Builder ignoreWriters(boolean ignoreWriters) {
      this.ignoreWriters = ignoreWriters;
      return this;
    }

    public Builder skipManifest(boolean skipManifest) {
      this.skipManifest = skipManifest;
      return this;
    }

    public Builder backing(@Nullable ImageReference backing) {
      this.backing = backing;
      return this;
    }

    public Builder keepDefault(boolean keepDefault) {
      this.keepDefault = keepDefault;
      return this;
    }

    public Builder reuse(boolean reuse) {
      this.reuse = reuse;
      return this;
    }

    public Builder keepFile(boolean keepFile) {
      this.keepFile = keepFile;
      return this;
    }

    public Builder notes(List<String> notes) {
      this.notes = notes;
      return this;
    }

    public Builder newestSeen(@Nullable Integer newestSeen) {
      this.newestSeen = newestSeen;
      return this;
    }

    public Builder trust(@Nullable VersionTrust trust) {
      this.trust = trust;
      return this;
    }

    public Builder patchStep(VersionStatus.@Nullable PatchStep patchStep) {
      this.patchStep = patchStep;
      return this;
    }

    public Builder release(@Nullable ReleaseRequest release) {
      this.release = ReleaseRequest.NONE.equals(release) ? null : release;
      return this;
    }

    public CheckInRequest build() {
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
          keepFile,
          notes,
          newestSeen,
          trust,
          patchStep,
          release);
    }
  }
}
