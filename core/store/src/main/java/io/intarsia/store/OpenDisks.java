package io.intarsia.store;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.IndexView;
import java.io.IOException;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The stored disks that this process's VMs run from, for a host that keeps them. Thread-safe. */
public interface OpenDisks {
  /** Its version may have been removed. */
  record Disk(Fingerprint manifest, int number) {}

  /** A store session. Its index decides which copy of each chunk is read. */
  interface Session {
    IndexView index();

    /** Reads or announces all that a disk needs, through the raw files given. */
    void download(Disk disk, BlobStore files, BooleanSupplier proceed) throws IOException;
  }

  /** The disks, each with whether it is past its VM's boot. Never blocks. */
  Map<Disk, Boolean> list();

  /** The index of the VMs' session; null if no disk is open. Never blocks. */
  @Nullable IndexView index();

  /** Runs work in the VMs' session; returns false if there is none. */
  boolean inSession(IoConsumer<Session> work) throws IOException;

  /** Runs work in each new session before the VMs move to it. If it fails, they move later. */
  void beforeRenewal(IoConsumer<Session> work);
}
