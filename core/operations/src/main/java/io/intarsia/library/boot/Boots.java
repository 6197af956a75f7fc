package io.intarsia.library.boot;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.ImageView;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Boot traces: the ranges that versions read from their first disk while booting. Thread-safe. */
public final class Boots {
  /** The number of frames to prefetch concurrently, leaving capacity for the guest's own reads. */
  private static final int AHEAD = 6;

  private static final long STEP_BYTES = 4 << 20;

  private final Workspaces workspaces;
  private final DiskSession disks;

  /**
   * @param disks shares its cache with the guests
   */
  public Boots(Workspaces workspaces, DiskSession disks) {
    this.workspaces = workspaces;
    this.disks = disks;
  }

  /** Whether reading ahead means downloading. */
  public boolean isCluster() throws IOException {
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
    Queue<BootTrace.Run> left = new ConcurrentLinkedQueue<>(trace.runs());
    Set<FrameId> frames = ConcurrentHashMap.newKeySet();
    read(
        version,
        (disk, reader) -> {
          List<Thread> threads = new ArrayList<>();
          for (int i = 0; i < AHEAD; i++) {
            threads.add(
                Thread.ofVirtual().name("load-boot").start(() -> load(disk, reader, left, frames)));
          }
          for (Thread thread : threads) {
            thread.join();
          }
        });
  }

  private static void load(
      ImageView disk, ChunkReader reader, Queue<BootTrace.Run> left, Set<FrameId> frames) {
    for (BootTrace.Run run = left.poll(); run != null; run = left.poll()) {
      try {
        disk.visit(
            Math.min(run.offset(), disk.size()),
            Math.min(run.offset() + run.length(), disk.size()),
            (_, chunk, _, _) -> {
              Place place = reader.locate(chunk);
              if (place != null && frames.add(place.frame())) {
                reader.expect(chunk);
              }
            });
      } catch (IOException e) {
        DebugLog.ignored("cannot prefetch for a boot", e);
        left.clear(); // the guest gets the error when it reads that data itself
      }
    }
  }

  /**
   * Reads a version's whole disk into this host's cache. It pauses at least half of the time, to
   * leave bandwidth for others.
   *
   * @param isWanted polled periodically; false cancels
   */
  public void fetchAll(ImageReference version, BooleanSupplier isWanted)
      throws IOException, InterruptedException {
    Set<FrameId> frames = new HashSet<>();
    read(
        version,
        (disk, reader) -> {
          for (long at = 0; at < disk.size() && isWanted.getAsBoolean(); at += STEP_BYTES) {
            long began = System.nanoTime();
            disk.visit(
                at,
                Math.min(at + STEP_BYTES, disk.size()),
                (_, chunk, _, _) -> {
                  Place place = reader.locate(chunk);
                  if (place != null && frames.add(place.frame())) {
                    reader.readFrame(place.frame());
                  }
                });
            TimeUnit.NANOSECONDS.sleep(System.nanoTime() - began);
          }
        });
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
          image.disk(version.toString(), 0).openForParts(version.toString(), use.reader())) {
        reading.run(disk, use.reader());
      }
    }
  }
}
