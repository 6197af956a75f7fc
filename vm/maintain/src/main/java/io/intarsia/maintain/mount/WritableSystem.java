package io.intarsia.maintain.mount;

import io.intarsia.boot.qemu.Cleanup;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.maintain.system.HostKeys;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.Systems;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A live image's files, mounted read-write at a directory of the user's choice. */
public final class WritableSystem implements Closeable {
  private final WritableDisk disk;
  private final OpenSystem system;
  private final Mount mount;
  private final Consumer<String> warnings;

  /** Null if new keys stay. */
  private final @Nullable HostKeys hostKeys;

  private boolean isClosed;

  private WritableSystem(
      WritableDisk disk,
      OpenSystem system,
      Mount mount,
      Consumer<String> warnings,
      @Nullable HostKeys hostKeys) {
    this.disk = disk;
    this.system = system;
    this.mount = mount;
    this.warnings = warnings;
    this.hostKeys = hostKeys;
  }

  /** A null {@code part} stands for all of the guest's file systems. */
  public static WritableSystem mount(
      Systems systems, String live, @Nullable String part, boolean keepsHostKeys, Path directory)
      throws IOException {
    Consumer<String> warnings = systems.options().warnings();
    systems.images().beginEdit(live); // opening it first would count as a guest's use
    return Cleanup.orClose(cleanup -> {
      WritableDisk disk = cleanup.add(systems.images().open(live));
      OpenSystem system =
          cleanup.add(systems.open(live, new Systems.Scope(part, false, null, false, List.of())));
      system.notes().forEach(warnings);
      HostKeys hostKeys = keepsHostKeys ? null : new HostKeys(system.files());
      Mount mount =
          ServedSystem.mount(
              system, live, directory, (path, e) -> warnings.accept(path + ": " + e.getMessage()));
      WritableSystem writable = new WritableSystem(disk, system, mount, warnings, hostKeys);
      systems.images().beforeEachCommit(live, writable::sync);
      return writable;
    });
  }

  /** The back end caches writes, and the system's umount returns before they are saved. */
  private synchronized void sync() throws IOException {
    if (!isClosed) {
      removeNewHostKeys();
      system.save();
    }
  }

  private void removeNewHostKeys() throws IOException {
    if (hostKeys != null) {
      hostKeys.removeNew(warnings);
    }
  }

  /** Waits until the directory is unmounted by anyone. */
  public void awaitEnd() throws InterruptedException {
    mount.awaitEnd();
  }

  /** Unmounts even if files are in use, and leaves the file systems clean. */
  @Override
  public void close() throws IOException {
    try (disk) {
      unmount();
    } finally {
      system.requireNoLostWrites();
    }
  }

  private synchronized void unmount() throws IOException {
    isClosed = true;
    boolean interrupted = Thread.interrupted(); // a pending interrupt would abort the cleanup
    try (system) {
      mount.close();
      if (system.isChanged()) {
        removeNewHostKeys();
        system.relabel(warnings);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
