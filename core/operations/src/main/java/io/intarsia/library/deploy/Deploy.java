package io.intarsia.library.deploy;

import io.intarsia.bytes.file.DeviceHold;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.file.SparseFile;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.library.checkout.BlockDeviceSink;
import io.intarsia.library.checkout.NewFile;
import io.intarsia.library.checkout.OutputGuard;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.library.manifest.MapDifference;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.progress.ReadProgress;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Updates a file to match a version's disk, reusing data in the file or in a local cache. */
public final class Deploy {
  private final Origin origin;
  private final @Nullable Path cache;
  private final Progress progress;
  private final Path file;
  private final long size;
  private final long startNanos;
  private @Nullable CachedContents contents;

  private Deploy(Origin origin, DeployRequest request, Progress progress, long startNanos) {
    this.origin = origin;
    this.cache = request.cache();
    this.progress = progress;
    this.file = request.file();
    this.size = origin.disk().manifest().size();
    this.startNanos = startNanos;
  }

  /**
   * Deploys from a local store.
   *
   * @throws DamagedVersionException when bytes that the version needs are damaged
   * @throws LibraryException when the request cannot be met
   */
  public static DeployResult run(Workspace workspace, DeployRequest request, Progress progress)
      throws IOException {
    long start = System.nanoTime();
    VersionFinder.Found found = VersionFinder.version(workspace, request.image());
    try {
      return new Deploy(new StoreOrigin(workspace, found, request), request, progress, start).run();
    } catch (StoreException e) {
      throw new DamagedVersionException(found.name(), e);
    } catch (IOException e) {
      throw UnwritableException.ofWriting(request.file().toString(), e);
    }
  }

  /** Deploys from a server. */
  public static DeployResult run(Server server, DeployRequest request, Progress progress)
      throws IOException {
    long start = System.nanoTime();
    Origin origin = new ServerOrigin(server, request);
    try {
      return new Deploy(origin, request, progress, start).run();
    } catch (IOException e) {
      throw UnwritableException.ofWriting(request.file().toString(), e);
    }
  }

  private DeployResult run() throws IOException {
    if (Files.isDirectory(file)) {
      throw new LibraryException("'" + file + "' is a directory; specify the disk image to write");
    }
    CachedDisks.Candidate near = cache == null ? null : CachedDisks.nearest(cache, origin, file);
    contents = cache == null ? null : CachedContents.of(cache, origin, progress);
    progress.begin("deploying " + origin.name(), -1);
    DeployResult result = Files.exists(file) ? update(near) : create(near);
    progress.end();
    return result;
  }

  /** Writes a new file, starting from a cached disk if there is one. */
  private DeployResult create(CachedDisks.@Nullable Candidate candidate) throws IOException {
    OptionalLong whole =
        candidate == null && contents == null
            ? origin.checkOut(file, progress)
            : OptionalLong.empty();
    if (whole.isPresent()) {
      writeSidecar();
      return result(whole.getAsLong(), 0, DeployResult.Source.STORE, null);
    }
    try (NewFile created = NewFile.create(file)) {
      Path path = created.temporary();
      SparseFile.create(path, size);
      try (PatchedFile patched = new PatchedFile(SparseFile.open(path));
          CachedDisk near = near(candidate, path)) {
        new DiskUpdate(origin, contents, patched, progress).from(KnownDisk.zeros().map(), near);
        if (near == null || near.isUnchanged()) {
          created.keep();
          writeSidecar();
          return result(
              patched.writtenBytes(),
              near == null ? 0 : near.copiedBytes(),
              near == null && cachedBytes() == 0
                  ? DeployResult.Source.STORE
                  : DeployResult.Source.CACHE,
              candidate == null ? null : candidate.note().version());
        }
      }
    } catch (KnownDisk.GoneException e) {
      // continue without that disk
    }
    return create(null);
  }

  private @Nullable CachedDisk near(CachedDisks.@Nullable Candidate candidate, Path path)
      throws IOException {
    return candidate == null
        ? null
        : new CachedDisk(candidate, new MapDifference(origin.map(), candidate.disk().map()), path);
  }

  private long cachedBytes() {
    return contents == null ? 0 : contents.takenBytes();
  }

  /** Updates the existing file. */
  private DeployResult update(CachedDisks.@Nullable Candidate near) throws IOException {
    if (!Files.isRegularFile(file)) {
      try (DeviceHold _ = BlockDeviceSink.hold(file, size)) {
        return update(near, null);
      }
    }
    OutputGuard.requireUnused(file);
    try (SparseFile held = SparseFile.open(file)) {
      if (!held.lock()) {
        throw OutputGuard.inUse(file, "locked");
      }
      if (!Files.exists(DeployedNote.beside(file))) {
        requireRaw();
      }
      DeployedNote note = DeployedNote.read(file, DeployedNote.Kind.DISK);
      KnownDisk old = note == null ? null : KnownDisk.of(note, origin);
      if (old != null && Objects.equals(old.id(), origin.disk().id())) {
        return result(0, 0, DeployResult.Source.NOTE, old.version());
      }
      DeployedNote.writeUnfinished(file, note == null ? null : note.version(), origin.name());
      try (RandomAccessFile resized = new RandomAccessFile(file.toFile(), "rw")) {
        resized.setLength(size);
      }
      DeployResult result = update(near, old);
      writeSidecar();
      return result;
    }
  }

  /** Programs that expect the file to be in another format would fail on it later. */
  private void requireRaw() throws IOException {
    try (FileSource existing = FileSource.open(file)) {
      String format = ContainerSignatures.recognise(existing);
      if (!format.equals("raw")) {
        throw new LibraryException(
            "'"
                + file
                + "' is a "
                + format
                + " image, so 'deploy' cannot update it; the destination must be a raw disk or a new file");
      }
    }
  }

  /** Updates a file of the right size or a larger device, whose content is {@code old} if known. */
  private DeployResult update(CachedDisks.@Nullable Candidate candidate, @Nullable KnownDisk old)
      throws IOException {
    try (PatchedFile patched = new PatchedFile(SparseFile.open(file));
        CachedDisk near = near(candidate, file)) {
      DiskUpdate update = new DiskUpdate(origin, contents, patched, progress);
      boolean isKnown = old != null;
      boolean isDone = false;
      try {
        if (old != null) {
          update.from(old.map(), near);
        } else {
          compare(patched, near);
        }
        isDone = near == null || near.isUnchanged();
      } catch (KnownDisk.GoneException e) {
        isKnown = false;
      }
      if (!isDone) {
        compare(patched, null);
      }
      return result(
          patched.writtenBytes(),
          near == null ? 0 : near.copiedBytes(),
          isKnown ? DeployResult.Source.NOTE : DeployResult.Source.FILE,
          old == null ? null : old.version());
    }
  }

  private void compare(PatchedFile patched, @Nullable CachedDisk near) throws IOException {
    try (FileSource existing = FileSource.open(file)) {
      ReadProgress reads =
          ReadProgress.begin(
              progress, "comparing " + file + " with " + origin.name(), existing.size());
      new DiskUpdate(origin, contents, patched, Progress.none())
          .comparing(reads.of(existing.slice("", 0, size)), near);
      reads.end();
    }
  }

  private void writeSidecar() throws IOException {
    DeployedNote.of(
            DeployedNote.Kind.DISK,
            file,
            origin.name(),
            origin.manifest(),
            origin.disk().number(),
            null)
        .write(file);
  }

  private DeployResult result(
      long writtenBytes, long copiedBytes, DeployResult.Source source, @Nullable String from)
      throws IOException {
    String sectors = origin.sectors().lostInRaw(file);
    return new DeployResult(
        origin.name(),
        size,
        writtenBytes,
        copiedBytes,
        cachedBytes(),
        source,
        from,
        (System.nanoTime() - startNanos) / 1e9,
        sectors == null ? List.of() : List.of(sectors));
  }
}
