package io.intarsia.maintain.system;

import io.intarsia.bytes.IoAction;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.maintain.agent.CapturedStreams;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.Program;
import io.intarsia.maintain.agent.UserStreams;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.cache.PackageCache;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.PartUsage;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A mounted live image: its root file system and its other mounts from the same disk. It behaves
 * the same in both back ends. Not thread-safe.
 */
public final class OpenSystem implements AutoCloseable {
  /** For a program that nobody watches. Enough for a large upgrade on an emulated processor. */
  public static final Duration TIMEOUT = Duration.ofHours(4);

  private static final Duration INTERACTIVE_TIMEOUT = Duration.ofDays(365);

  private final Backend backend;
  private final LiveDisk disk;
  private final PartUsage usage;
  private final SystemMounts mounts;
  private final Chroot chroot;
  private final List<Unexamined> unexamined;
  private final Sharing sharing;
  private final Instant opened = Instant.now();
  private long initialWrites;
  private BootCheck menu = BootCheck.NONE;

  /** The cache from which the system may take packages. Only a trusted one may add to it. */
  record Sharing(PackageCache cache, boolean isTrusted) {}

  private OpenSystem(
      Backend backend,
      LiveDisk disk,
      SystemMounts mounts,
      Chroot chroot,
      List<Unexamined> unexamined,
      Sharing sharing) {
    this.sharing = sharing;
    this.backend = backend;
    this.disk = disk;
    this.usage = disk.usage();
    this.mounts = mounts;
    this.chroot = chroot;
    this.unexamined = unexamined;
  }

  /** Takes ownership of the back end. */
  static OpenSystem mount(
      Backend backend,
      LiveDisk disk,
      SystemMounts mounts,
      Chroot chroot,
      StoredVersion version,
      List<Unexamined> unexamined,
      Sharing sharing)
      throws IOException {
    OpenSystem system = new OpenSystem(backend, disk, mounts, chroot, unexamined, sharing);
    try {
      mounts.mount(version);
      mounts.sync();
      system.initialWrites = disk.usage().writes();
      system.menu = BootCheck.of(system.files());
      return system;
    } catch (IOException | RuntimeException e) {
      try (system) {
        throw e;
      } finally {
        mounts.requireSound();
      }
    }
  }

  public ImageFiles files() {
    return mounts.files();
  }

  /** For tools that work on the mounted file systems. */
  public Backend backend() {
    return backend;
  }

  Sharing sharing() {
    return sharing;
  }

  public List<String> notes() {
    return Stream.concat(
            unexamined.stream().filter(part -> !part.isMount()).map(Unexamined::text),
            mounts.notes().stream())
        .toList();
  }

  /** Whether one of the image's file systems is mounted at this directory of the guest. */
  public boolean hasMounted(String directory) {
    return mounts.hasMounted(directory);
  }

  /** The guest's mounts whose source or mount point is missing. Their directories show through. */
  public List<Fstab.Line> unavailableMounts() {
    return mounts.unavailable();
  }

  /**
   * Runs the user's command with the image's programs, and returns its exit status.
   *
   * @param redirectsOutput whether to redirect standard output to standard error
   */
  public int runCommand(List<String> command, boolean redirectsOutput) throws IOException {
    prepare();
    try (UserStreams streams = new UserStreams(redirectsOutput)) {
      if (!streams.isInteractive()) {
        return run(command, Map.of(), streams, TIMEOUT, "");
      }
      Map<String, String> terminal = Map.of("TERM", System.getenv().getOrDefault("TERM", "dumb"));
      return run(command, terminal, streams, INTERACTIVE_TIMEOUT, "");
    }
  }

  /** Runs one of the image's programs without input. The user sees its standard error. */
  public int run(List<String> command) throws IOException {
    return run(command, Map.of(), new CapturedStreams("", true), TIMEOUT, "");
  }

  /** As {@link Chroot#run}, with the image's binds. */
  int run(
      List<String> command,
      Map<String, String> variables,
      Program.Streams streams,
      Duration timeout,
      String scripts)
      throws IOException {
    prepare();
    if (chroot.binds().isEmpty()) {
      return chroot.run(command, variables, streams, timeout, scripts, List.of());
    }
    BindPoints points = new BindPoints(files());
    try (Closeable _ = () -> remove(points)) {
      for (Bind bind : chroot.binds()) {
        withoutCounting(() -> points.add(bind));
      }
      return chroot.run(command, variables, streams, timeout, scripts, points.mounts());
    }
  }

  private void remove(BindPoints points) throws IOException {
    usage.ignoreDiscards(); // ext4 discards freed blocks in the background, even after a sync
    withoutCounting(points::remove);
  }

  /** Hides the contents of the binds in a script's report. */
  String masked(String text) {
    return chroot.mask().apply(text);
  }

  private void prepare() throws IOException {
    if (!chroot.isPrepared()) {
      withoutCounting(() -> chroot.prepare(menu.entry().options()));
    }
  }

  /** For temporary files, which do not count as a change. */
  private void withoutCounting(IoAction action) throws IOException {
    boolean wasChanged = isChanged();
    action.run();
    mounts.sync();
    initialWrites = wasChanged ? initialWrites : usage.writes();
  }

  /** Writes all changes to the disk, and throws if any has been lost. */
  public void save() throws IOException {
    try {
      mounts.sync();
    } finally {
      requireNoLostWrites();
    }
  }

  /** Whether anything was written since mounting. */
  public boolean isChanged() throws IOException {
    mounts.sync();
    return usage.writes() != initialWrites;
  }

  /**
   * Throws if a write or a file system has failed, and keeps the live image from being committed.
   * Unmounting writes too, so call this after {@link #close}.
   */
  public void requireNoLostWrites() throws LibraryException {
    if (usage.hasMaskedCredential()) {
      throw new BadChangeException(
          "a program has copied a password or key from a bind into the image, so no version was"
              + " created; write such copies to /run");
    }
    try {
      usage.requireNoLostWrites(); // first, because it makes file systems fail
      mounts.requireSound();
    } catch (LibraryException loss) {
      try {
        disk.images().failEdit(disk.live(), String.valueOf(loss.getMessage()));
      } catch (IOException e) {
        loss.addSuppressed(e);
      }
      throw loss;
    }
  }

  /** Throws {@link BadChangeException} if the boot menu worked when mounted and no longer does. */
  public void requireBootable() throws IOException {
    menu.requireStillBootable(files(), chroot.volumeDevices());
  }

  /**
   * Gives new files their SELinux labels now, since an enforcing system may not boot far enough to
   * relabel them. Warns if that has to be left to the guest.
   */
  public void relabel(Consumer<String> warnings) throws IOException {
    chroot.removeTemporaryFiles(); // labels depend on the final names
    new SelinuxLabels(backend, mounts, chroot).correct(opened, warnings);
  }

  /** Unmounts cleanly, and ends the back end. */
  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // a pending interrupt would abort the cleanup
    try (backend) {
      try {
        chroot.removeTemporaryFiles();
      } finally {
        mounts.unmount();
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
