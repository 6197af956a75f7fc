package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.AllowedBackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.ImageOptions;
import io.intarsia.formats.image.NeededAllowedBackingFiles;
import io.intarsia.formats.image.Unpacking;
import io.intarsia.formats.image.ova.ApplianceImage;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks in a disk image: opens the source of a request and stores it.
 *
 * <p>Without a file in the request, reads {@code given}, or standard input if that is null.
 */
public record CheckIn(
    Workspace workspace, CheckInRequest request, @Nullable GivenImage given, Progress progress) {
  public CheckIn(Workspace workspace, CheckInRequest request, Progress progress) {
    this(workspace, request, null, progress);
  }

  /** Throws {@link LibraryException}, with nothing changed, if the source or a name is rejected. */
  public CheckInResult run() throws IOException {
    workspace.permissions().requireName(request.name());
    boolean dropsData = request.freeSpace() == FreeSpace.DROP || !request.drop().isEmpty();
    if (request.keepFile() && dropsData) {
      throw new LibraryException(
          "--keep-file cannot be used with '--drop' or with '--free-space drop'");
    }
    try (SourceFile source = source();
        StoredBacking backing = storedBacking();
        DiskImage image = open(source, backing)) {
      requireStorable(request, image);
      try {
        ChangedBase base = backing == null ? null : backing.base(image);
        ApplianceImage box = VagrantRules.boxToKeep(request, image);
        if (box != null) {
          workspace.store().leaveOut(_ -> false); // a remote check-in also verifies the recipe here
          return store(request.withFileKept(), box, box.file(), base, source::requireUnchanged);
        }
        CheckInResult result =
            store(request, image, source.source(), base, source::requireUnchanged);
        return VagrantRules.warnIfNotKept(result, request, image);
      } catch (OutOfRangeException e) {
        source.requireUnchanged(); // a concurrent truncation is reported as such
        throw e;
      }
    }
  }

  /** Like {@link #run()}, for a disk that the caller has opened; the request names no file. */
  public CheckInResult run(ChangedDisk opened) throws IOException {
    workspace.permissions().requireName(request.name());
    if (opened.base() != null) {
      VersionFinder.requireReadable(workspace, Fingerprint.parse(opened.base()));
    }
    ChangedDisk changed = new ListedBase(workspace).of(opened);
    Fingerprint id = changed.base() == null ? null : Fingerprint.parse(changed.base());
    VagrantRules.BaseBox box = VagrantRules.BaseBox.of(workspace, id);
    ByteSource disk = changed.disk();
    DiskImage image = new GivenDisk(disk, box.attachmentsFor(disk));
    requireStorable(request, image);
    ChangedBase base =
        id == null
            ? null
            : new ChangedBase(
                workspace,
                id,
                ChangedBase.oneDisk(disk, changed.baseDisk(), changed.changes()),
                null);
    CheckInRequest effective =
        withTrustOf(Stream.ofNullable(opened.base()).toList(), VersionTrust.Source.GUEST);
    return box.warnIfNoLongerBox(store(effective, image, disk, base, () -> {}));
  }

  /** Only an edit states a trust for changed disks, and it cannot exceed that of their bases. */
  private CheckInRequest withTrustOf(Collection<String> bases, VersionTrust.Source otherwise)
      throws IOException {
    VersionTrust trust = Objects.requireNonNullElse(request.trust(), VersionTrust.of(otherwise));
    for (String base : bases) {
      if (!trust.isUntrustedByAll()) {
        trust = trust.and(new RecordedTrust(workspace, workspace.catalog()).ofManifest(base));
      }
    }
    return request.toBuilder().trust(trust).build();
  }

  private CheckInResult store(
      CheckInRequest effective,
      DiskImage image,
      ByteSource file,
      @Nullable ChangedBase base,
      GivenImage.Check unchanged)
      throws IOException {
    return Quarantine.storing(
        workspace,
        quarantine ->
            new ImageCheckIn(
                    new CheckInContext(
                        workspace,
                        effective,
                        image,
                        file,
                        base,
                        unchanged,
                        quarantine,
                        progress,
                        System.nanoTime()))
                .run());
  }

  /** Like {@link #run()}, for the disks of a VM; the request names no file. */
  public CheckInResult run(GivenMachine machine) throws IOException {
    workspace.permissions().requireName(request.name());
    if (request.keepFile() || request.backing() != null) {
      throw new LibraryException("--keep-file and --backing cannot be used when checking in a VM");
    }
    CheckInRequest effective = withTrustOf(machine.bases(), VersionTrust.Source.BACKUP);
    return Quarantine.storing(
        workspace,
        quarantine -> {
          boolean isDamaged = false;
          for (String base : machine.bases()) {
            isDamaged |= quarantine.isDamaged(base);
          }
          if (!isDamaged) {
            return store(effective, machine, quarantine);
          }
          if (!machine.canBeReadInFull()) {
            throw new DamagedVersionException(
                "the base version", new LibraryException("some of the stored data is damaged"));
          }
          return store(effective, machine.inFull(), quarantine).withNote(GivenMachine.READ_IN_FULL);
        });
  }

  private CheckInResult store(CheckInRequest effective, GivenMachine machine, Quarantine quarantine)
      throws IOException {
    try (MachineImage image = MachineImage.open(workspace, machine)) {
      requireStorable(request, image);
      ChangedBase base = image.base(workspace);
      return new ImageCheckIn(
              new CheckInContext(
                  workspace,
                  effective,
                  image,
                  image.disk(),
                  base,
                  () -> {},
                  quarantine,
                  progress,
                  System.nanoTime()))
          .run();
    }
  }

  private @Nullable StoredBacking storedBacking() throws IOException {
    ImageReference version = request.backing();
    return version == null
        ? null
        : StoredBacking.open(
            workspace, version, given == null ? backing(request) : given.backing());
  }

  private DiskImage open(SourceFile source, @Nullable StoredBacking backing) throws IOException {
    if (backing == null) {
      return given == null
          ? open(request, source.source(), options())
          : DiskImages.open(source.source(), request.format(), given.backing(), options());
    }
    return backing.open(
        files -> DiskImages.open(source.source(), request.format(), files, options()),
        source.source().description());
  }

  private SourceFile source() throws IOException {
    if (given != null && given.file() != null) {
      return new SourceFile(given.file(), given.unchanged());
    }
    Path file = request.file();
    return file == null
        ? SourceFile.spool(
            given != null && given.stream() != null ? given.stream() : System.in,
            workspace.store().temporaryFile("stdin"))
        : SourceFile.open(file, request.ignoreWriters());
  }

  private ImageOptions options() {
    return new ImageOptions(this::unpack, !request.skipManifest());
  }

  /**
   * Checks that an image file can be opened, before a store is created for it. Compressed images
   * are skipped, since unpacking needs a store.
   */
  public static void requireImage(CheckInRequest request) throws IOException {
    Path file = request.file();
    if (file == null) {
      return;
    }
    ImageOptions options = new ImageOptions(Unpacking.none(), false);
    try (SourceFile source = SourceFile.open(file, request.ignoreWriters());
        DiskImage image = open(request, source.source(), options)) {
      requireStorable(request, image);
    } catch (UnsupportedException e) {
      return; // the check-in unpacks the image, or reports the same
    }
  }

  /** Opens the image. If it is rejected, the error lists all files that it needs. */
  private static DiskImage open(CheckInRequest request, ByteSource source, ImageOptions options)
      throws IOException {
    AllowedBackingFiles allowed = backing(request);
    try {
      return DiskImages.open(source, request.format(), allowed, options);
    } catch (BackingNotAllowedException e) {
      if (request.file() == null) {
        throw e;
      }
      throw NeededAllowedBackingFiles.all(
          allowed,
          e,
          files ->
              DiskImages.open(
                  source.slice("", 0, source.size()), request.format(), files, options));
    }
  }

  private ByteSource unpack(InputStream in, String description) throws IOException {
    progress.begin("decompressing " + description, -1);
    ByteSource disk =
        SpooledDisk.write(in, workspace.store().temporaryFile("disk"), description, progress);
    progress.end();
    return disk;
  }

  private static void requireStorable(CheckInRequest request, DiskImage image)
      throws LibraryException {
    if (image.disks().stream().allMatch(disk -> disk.size() == 0)
        && !ImagePermissions.isServiceImage(request.name())) {
      throw new LibraryException("the disk is empty; a version needs a disk of at least one byte");
    }
    for (ByteSource disk : image.disks()) {
      if (disk.size() > BlockMap.MAX_DISK_BYTES) {
        throw new LibraryException(
            disk.description()
                + " is too large ("
                + disk.size()
                + " bytes); the maximum disk size is 1 PiB");
      }
    }
  }

  static AllowedBackingFiles backing(CheckInRequest request) {
    Path file = request.file();
    return AllowedBackingFiles.of(
        file == null ? Path.of("-").toAbsolutePath() : file, request.allowedBacking());
  }
}
