package io.intarsia.library.boot;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.ImageView;
import io.intarsia.library.view.Prefetch;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.OpenDisks;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Boot traces: the ranges that versions read from their first disk while booting. Thread-safe. */
public final class Boots {
  private final Workspaces workspaces;
  private final DiskSession disks;

  /**
   * @param disks shares its cache with the guests
   */
  public Boots(Workspaces workspaces, DiskSession disks) {
    this.workspaces = workspaces;
    this.disks = disks;
  }

  /** The disks that VMs are running from. */
  public OpenDisks openDisks() {
    return disks.openDisks();
  }

  /** Whether reading ahead means downloading. */
  public boolean isRemote() throws IOException {
    return workspaces.call(
        workspace -> workspace.location().host() != null || workspace.location().isMirror());
  }

  /** The trace of the last boot of a version or of its parent; may be empty. */
  public BootTrace trace(ImageReference version) throws IOException {
    return workspaces.call(workspace ->
        workspace.read(catalog ->
            BootTraces.find(
                workspace, catalog, VersionFinder.version(workspace, catalog, version).version())));
  }

  /** Stores a boot trace if it differs enough from the stored one. */
  public void keep(ImageReference version, BootTrace read) throws IOException {
    if (read.replaces(trace(version))) {
      String name =
          workspaces.call(
              workspace -> BootTraces.name(VersionFinder.version(workspace, version).version()));
      new ServiceFiles(workspaces).change(name, _ -> BootTraces.encode(read));
    }
  }

  /** Prefetches the data of a boot trace in order, and returns when all of it is loaded. */
  public void load(ImageReference version, BootTrace trace)
      throws IOException, InterruptedException {
    read(
        version,
        (disk, reader) -> {
          try {
            Prefetch.boot(reader, visitor -> BootChunks.visit(disk, trace, visitor));
          } catch (IOException e) {
            DebugLog.ignored("cannot prefetch for a boot", e); // the guest's own read reports it
          }
        });
  }

  /**
   * Reads a version's whole disk into this host's cache. It pauses at least half of the time, to
   * leave bandwidth for others.
   *
   * @param isWanted polled periodically; false cancels
   */
  public void fetchAll(ImageReference version, BooleanSupplier isWanted)
      throws IOException, InterruptedException {
    read(version, (disk, reader) -> Prefetch.download(reader, disk.map(), isWanted));
  }

  @FunctionalInterface
  private interface Reading {
    void run(ImageView disk, ChunkReader reader) throws IOException, InterruptedException;
  }

  private void read(ImageReference version, Reading reading)
      throws IOException, InterruptedException {
    try (DiskSession.Use use = workspaces.call(disks::enter)) {
      Fingerprint manifest =
          workspaces.call(workspace -> VersionFinder.version(workspace, version).manifest());
      use.reads(manifest);
      StoredImage image = StoredImage.of(use.reader()::readObject, manifest);
      try (ImageView disk =
          image.disk(version.toString(), 0).open(version.toString(), use.reader())) {
        reading.run(disk, use.reader());
      }
    }
  }
}
