package io.intarsia.maintain.system;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.agent.ProgramLog;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.bind.Secrets;
import io.intarsia.maintain.cache.PackageCache;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.disk.PartUsage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Opens the systems in live images, each in the back end that its trust permits.
 *
 * @param trust that of whoever has chosen the commands; it limits the trust of the systems
 */
public record Systems(
    LibraryServices library,
    LiveImages images,
    BackendOptions options,
    ProgramLog log,
    VersionTrust trust,
    PackageCache cache) {
  public Systems(LibraryServices library, LiveImages images, BackendOptions options) {
    this(library, images, options, ProgramLog.NONE, VersionTrust.ADMINISTRATOR, PackageCache.NONE);
  }

  public Systems withLog(ProgramLog other) {
    return new Systems(library, images, options, other, trust, cache);
  }

  public Systems withTrust(VersionTrust other) {
    return new Systems(library, images, options, log, other, cache);
  }

  public Systems withCache(PackageCache other) {
    return new Systems(library, images, options, log, trust, other);
  }

  /**
   * What to open.
   *
   * @param part a partition or volume, as for {@link EditedSystem#select}; null for the system
   * @param isAlone whether to mount only that part, even if it holds the system
   * @param layout the disk's, if it differs from the backing version's
   * @param runsPrograms whether the image's programs will run, and need a network
   * @param merged the other versions whose files or programs will get into it
   */
  public record Scope(
      @Nullable String part,
      boolean isAlone,
      @Nullable DiskDetails layout,
      boolean runsPrograms,
      List<ImageReference> merged) {
    /** The whole system, for its package manager. */
    public static Scope forPackages(ImageReference... merged) {
      return new Scope(null, false, null, true, List.of(merged));
    }

    /** Only the files of one part, or of the system if that is null. */
    public static Scope ofPart(@Nullable String part, @Nullable DiskDetails layout) {
      return new Scope(part, part != null, layout, false, List.of());
    }
  }

  /** On failure, nothing stays mounted. */
  public OpenSystem open(String live, Scope scope) throws IOException {
    LiveRecord.Base base = base(live);
    ImageReference version = new ImageReference(base.image(), Math.toIntExact(base.version()));
    VersionDetails details = library.show(version);
    DiskDetails layout =
        scope.layout == null ? details.disks().get(base.versionDisk()) : scope.layout;
    try (OpenTrees trees = library.openTrees()) {
      StoredVersion stored = trees.version(version);
      String name = scope.part == null ? null : details.partitionName(scope.part);
      Root selected = scope.isAlone ? null : EditedSystem.select(stored, name);
      MountPlan plan = MountPlan.of(layout, base.versionDisk(), selected, name);
      String place = scope.part == null || selected == null ? scope.part : selected.partition();
      List<Unexamined> unexamined =
          library.coverage().ofPath(new PathReference(version, place, new byte[] {'/'}));
      List<Part> parts = new ArrayList<>(List.of(Part.whole(layout)));
      parts.addAll(plan.parts());
      List<Bind> binds =
          scope.runsPrograms ? options.binds().of(version, scope.merged, trust) : List.of();
      Bind.requireSmall(binds);
      Secrets secrets = Secrets.of(binds);
      LiveDisk disk = new LiveDisk(images, live, parts, new PartUsage(secrets.onDisk()));
      String distrust = beginEdit(disk, scope.merged);
      Backend backend = Backends.open(disk, base.name(), distrust, options, scope.runsPrograms);
      SystemMounts mounts =
          new SystemMounts(backend, disk, plan, /* isTemporary= */ scope.runsPrograms);
      Chroot chroot =
          new Chroot(backend, mounts, options.variables(), () -> architecture(version), log);
      chroot.bind(binds, secrets.inOutput());
      // Whatever is fetched with a bind's passwords stays with its image.
      var sharing =
          new OpenSystem.Sharing(binds.isEmpty() ? cache : PackageCache.NONE, distrust == null);
      return OpenSystem.mount(backend, disk, mounts, chroot, stored, unexamined, sharing);
    }
  }

  /** A back end for tools that work on some parts without mounting them. */
  public Backend openParts(LiveDisk disk) throws IOException {
    return Backends.open(
        disk, base(disk.live()).name(), beginEdit(disk, List.of()), options, false);
  }

  /** Returns why the disk is not trusted, or null. */
  private @Nullable String beginEdit(LiveDisk disk, List<ImageReference> merged)
      throws IOException {
    images.beginEdit(disk.live(), trust, merged.toArray(ImageReference[]::new));
    String distrust = images.distrust(disk.live());
    for (ImageReference other : merged) {
      String reason = library.distrust(other);
      distrust = reason == null ? distrust : other + " is merged into it, and " + reason;
    }
    return distrust;
  }

  private LiveRecord.Base base(String live) throws IOException {
    LiveRecord.Base base = library.liveRecords().find(live).base();
    if (base == null || !base.hasVersion()) {
      throw new LibraryException(
          "'"
              + live
              + "' was not cloned from a version, so its file systems have not been detected yet; run 'intarsia"
              + " commit' on it first");
    }
    return base;
  }

  private @Nullable String architecture(ImageReference version) throws IOException {
    var system = library.inspection().softwareWithoutSearch(version).system();
    return system == null ? null : system.architecture();
  }
}
