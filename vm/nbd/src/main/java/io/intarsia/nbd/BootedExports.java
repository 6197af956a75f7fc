package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.ThreadPriority;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.boot.BootRecorder;
import io.intarsia.library.boot.Boots;
import io.intarsia.library.boot.RecordedDisk;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Exports that prefetch what the last boot of a version read, using the store's boot traces, and
 * then the rest of the disk.
 */
public final class BootedExports implements Exports, AutoCloseable {
  private static final String LIVE = "live/";
  private static final String FIRST_DISK = "[^/]*(/d?0+)?";
  private static final long BOOT_SECONDS = 120;

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final Exports exports;
  private final Boots boots;
  private final LiveImages live;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Set<Thread> running = new HashSet<>();

  public BootedExports(Exports exports, Boots boots, LiveImages live) {
    this.exports = exports;
    this.boots = boots;
    this.live = live;
  }

  @Override
  public DiskServers diskServers() {
    return exports.diskServers();
  }

  @Override
  public List<String> names() throws IOException {
    return exports.names();
  }

  @Override
  public Disk resolve(String name) throws IOException {
    return exports.resolve(name);
  }

  @Override
  public void prepare(String name) throws IOException {
    exports.prepare(name);
  }

  @Override
  public @Nullable Disk find(String name, String id) throws IOException {
    return exports.find(name, id);
  }

  @Override
  public boolean areReadOnly() {
    return exports.areReadOnly();
  }

  @Override
  public Admission admission() {
    return exports.admission();
  }

  @Override
  public ByteSource open(String name) throws IOException {
    ByteSource disk = OpenDisk.forVm(exports.open(name));
    BootRecorder recorder = new BootRecorder(System.nanoTime(), disk.size());
    start(Thread.ofVirtual().name("boot"), () -> boot(name, recorder));
    return RecordedDisk.of(disk, recorder);
  }

  @FunctionalInterface
  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  /** Best effort: if the work fails, the VM is only slower. */
  private void start(Thread.Builder thread, Work work) {
    synchronized (running) {
      if (closing.getCount() == 0) {
        return; // close() would not wait for it
      }
      running.add(
          thread.start(() -> {
            try {
              work.run();
            } catch (IOException | InterruptedException e) {
              DebugLog.ignored(
                  "the {} thread of an export failed",
                  e,
                  DebugLog.name(Thread.currentThread().getName()));
            } finally {
              synchronized (running) {
                running.remove(Thread.currentThread());
              }
            }
          }));
    }
  }

  private void boot(String name, BootRecorder recorder) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(BOOT_SECONDS);
    ImageReference version = tracedVersion(name);
    try {
      if (version != null) {
        boots.load(version, boots.trace(version));
      }
    } finally {
      start(Thread.ofPlatform().daemon().name("prefetch"), () -> prefetch(name, recorder));
    }
    if (version != null) {
      closing.await(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      boots.keep(version, recorder.trace());
    }
  }

  private void prefetch(String name, BootRecorder recorder) throws IOException {
    try (ByteSource stored =
        name.startsWith(LIVE) ? live.openBase(name.substring(LIVE.length())) : exports.open(name)) {
      if (stored instanceof OpenDisk disk) {
        ThreadPriority.lower();
        disk.prefetch(recorder);
      }
    }
  }

  /** The version whose first disk an export reads; null if it is another disk or started empty. */
  private @Nullable ImageReference tracedVersion(String name) throws IOException {
    if (!name.startsWith(LIVE)) {
      return name.matches(FIRST_DISK) ? ImageReference.parse(name.replaceFirst("/.*", "")) : null;
    }
    LiveRecord.Base base = live.baseOf(name.substring(LIVE.length()));
    return base == null || !base.hasVersion() || base.versionDisk() != 0
        ? null
        : ImageReference.parse(base.name());
  }

  @Override
  public void close() {
    closing.countDown();
    List<Thread> last;
    synchronized (running) {
      last = List.copyOf(running);
    }
    for (Thread boot : last) {
      if (!Waits.untilInterrupted(() -> boot.join(CLOSE_TIMEOUT))) {
        return;
      }
    }
  }
}
