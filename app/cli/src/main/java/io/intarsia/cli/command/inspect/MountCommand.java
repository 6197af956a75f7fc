package io.intarsia.cli.command.inspect;

import io.intarsia.cli.command.BackendArguments;
import io.intarsia.cli.command.BackgroundCommand;
import io.intarsia.cli.command.DiskServer;
import io.intarsia.cli.command.KeyWatch;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.directory.LiveDirectory;
import io.intarsia.directory.OpenDirectory;
import io.intarsia.directory.background.StoreLimits;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.fuse.kernel.MountFlag;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.fuse.kernel.StoreMounts;
import io.intarsia.fuse.library.LibraryFolder;
import io.intarsia.fuse.node.FuseNode;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.backend.BackendKind;
import io.intarsia.maintain.bind.BindSource;
import io.intarsia.maintain.edit.FlushImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;

public final class MountCommand extends LibraryCommand {
  /** Files that other users may have created must not confer root privileges. */
  private static final Set<MountFlag> UNTRUSTED =
      EnumSet.of(MountFlag.NO_SETUID, MountFlag.NO_DEVICES);

  private final Argument<String> first =
      parameter(
          "[NAME[@V][:PART]]",
          "The version whose files to mount. PART is a partition or volume from 'intarsia show',"
              + " such as p1; the default is the root file system. Omit this argument to mount all"
              + " images.");
  private final Argument<String> second =
      optionalParameter("DIR", "The mount point, an empty directory.");
  private final Argument<Boolean> allowOther =
      flag(
          "--allow-other",
          "Allow access by other users, subject to file modes and image permissions. Without this"
              + " option, only you can access the mount, and file modes do not restrict what you"
              + " can read.");

  private final Argument<Boolean> writable =
      flag(
          "--rw",
          "Mount the version read-write. Changes go to a new live image; store them with 'intarsia"
              + " commit'. To mount an existing live image, give live/NAME in place of the"
              + " version.",
          "The image is opened in a small VM, with all file systems in its fstab. This needs no"
              + " root.");
  private final Argument<BackendKind> backend = option(BackendArguments.backend());
  private final Argument<Boolean> keepHostKeys = flag(BackendArguments.keepHostKeys());

  private final Argument<Boolean> live =
      flag(
          "--live",
          "Instead of images, mount a writable directory in which you can keep any files. This is"
              + " called the live directory, and is unrelated to live images. The files are"
              + " deduplicated in the background, even while they are in use.");

  private final Argument<Duration> storeAfter =
      option(
          "--store-after",
          "TIME",
          Durations::parseOrSeconds,
          "With --live: deduplicate a file after this long even if it is still being written. A new"
              + " file, or one with large changes, is deduplicated a few seconds after its last"
              + " write. A plain number counts seconds. Default: 5m, or 36h for a file with less"
              + " than 256 MiB of changes.");

  private final Argument<Long> storeOver =
      option(
          "--store-over",
          "SIZE",
          Sizes::parseLong,
          "With --live: if a file has more than SIZE of pending writes, deduplicate it within"
              + " seconds, even if it is still being written. Default: 8GiB.");

  private final Argument<MountOptions> options =
      option(
          "-o",
          "OPTIONS",
          MountOptions::parse,
          "Comma-separated mount options: ro, nosuid, nodev, noexec. nosuid and nodev are always"
              + " on, except when root uses --live with a store that belongs to root.");

  private final Argument<Boolean> background =
      flag(
          "--background",
          "Return once the directory is mounted, and continue in the background. To capture later"
              + " messages, redirect standard error to a file.");

  /** For 'mount -a', which cannot match the store in fstab with the source in the mount table. */
  private final Argument<Boolean> unlessMounted =
      flag(
          OptionSpec.builder("--unless-mounted")
              .hidden(true)
              .description("Do nothing if DIR already has this mount of this store."));

  public MountCommand(Intarsia program) {
    super(
        program,
        "Mount all images, or the files of one version.",
        "The command runs until you press Ctrl-C or unmount the directory with 'intarsia umount'.",
        "If you give only DIR, all images are mounted. Each version's disk appears as"
            + " DIR/images/NAME/VERSION/disk.raw, and the files of each partition appear under"
            + " DIR/images/NAME/VERSION/files/PART. Live images appear as writable disks at"
            + " DIR/live/NAME.raw.");
    withoutJson();
    synopsis("[NAME[@V][:PART]] DIR");
    examples(
        "intarsia mount /mnt  # Mount all images",
        "intarsia mount debian@1 /mnt  # Mount the files of one version",
        "intarsia mount debian /mnt --rw  # Mount the files read-write",
        "intarsia mount --live /srv/images  # Mount a directory that deduplicates the files"
            + " written to it",
        "intarsia mount --background /mnt  # In scripts: return as soon as the mount is ready",
        "intarsia umount /mnt  # Unmount");
  }

  /** Root can loop-mount the live disks, in which case this process serves disks to the kernel. */
  @Override
  protected LibraryServices open() throws IOException {
    boolean showsDisks = second.isAbsent() || writable.get();
    if (showsDisks) {
      DiskServer.prepare();
    }
    return super.open();
  }

  @Override
  protected void check() {
    refuseIf(
        !options.isAbsent() && options.get().isRemount(),
        "an Intarsia mount cannot be remounted; unmount it, and mount it with the new options");
    refuseIf(
        writable.get() && second.isAbsent(),
        "--rw requires an image, as in 'mount debian /mnt --rw'");
    refuseIf(!writable.get() && !backend.isAbsent(), "--backend requires --rw");
    refuseIf(!writable.get() && keepHostKeys.get(), "--keep-host-keys requires --rw");
    refuseIf(writable.get() && !options.isAbsent(), "-o cannot be used with --rw");
    refuseIf(
        live.get() && !second.isAbsent(),
        "--live takes only a directory, as in 'mount --live /srv/images'");
    refuseIf(
        !live.get() && !(storeAfter.isAbsent() && storeOver.isAbsent()),
        "--store-after and --store-over require --live");
  }

  /** The background process opens the store and obtains its key. */
  @Override
  public Integer call() throws IOException {
    if (!background.get() || BackgroundCommand.isThisProcess(program)) {
      return super.call();
    }
    check();
    ServerProcess.servesDisks();
    List<String> words = List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0", -1));
    return BackgroundCommand.start(program, words.subList(0, words.size() - 1), !program.isQuiet());
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    Path directory = directory(library);
    try (StoreMounts mounts = new StoreMounts(library.directory(), source())) {
      if (unlessMounted.get() && mounts.mountPoints().contains(directory)) {
        return ExitStatus.DONE;
      }
      if (background.get() || writable.get()) {
        ServerProcess.lockUntilExit(directory);
      }
      return mount(library, directory, mounts);
    }
  }

  /** The name of the mount in mount tables. */
  private String source() {
    if (live.get()) {
      return LiveDirectory.MOUNT_SOURCE;
    }
    return second.isAbsent() ? "intarsia" : first.get();
  }

  private int mount(LibraryServices library, Path directory, StoreMounts mounts)
      throws IOException {
    if (writable.get()) {
      try (LiveImages images = new LiveImages(library)) {
        WritableMount.run(
            BackendArguments.systems(
                program, library, images, backend.orNull(), List.of(), List.of(), BindSource.NONE),
            first.get(),
            directory,
            keepHostKeys.get(),
            mounted -> serve(mounted::awaitEnd, directory));
      }
      return ExitStatus.DONE;
    }
    if (live.get()) {
      LiveDirectoryMount.requireUnused(mounts);
      serveFiles(LocalServices.of(library), directory, mounts);
      return ExitStatus.DONE;
    }
    String what = second.isAbsent() ? null : first.get();
    try (OpenTrees trees = library.openTrees();
        LiveImages live = new LiveImages(library)) {
      LibraryFolder folder =
          new LibraryFolder(
              library,
              trees,
              version -> unexamined(library).of(version).withoutMounts().warn(),
              effectiveId("uid"),
              effectiveId("gid"));

      FlushImage flush =
          new FlushImage(
              live,
              directory.resolve("live"),
              created -> created.warnings().forEach(program::note));
      FuseNode top = what == null ? folder.all(live, flush::run) : files(library, folder, what);
      Set<MountFlag> flags = flags(UNTRUSTED);
      if (what != null) {
        flags.add(MountFlag.READ_ONLY);
      }
      Mount.Options mountOptions =
          new Mount.Options(source(), flags, allowOther.get(), allowOther.get());
      try (Mount mount =
          Mount.of(directory, top, mountOptions, this::report, library.diskServers())) {
        mounts.register(directory);
        serve(mount::awaitEnd, directory);
      }
    }
    return ExitStatus.DONE;
  }

  private void serveFiles(LocalServices library, Path directory, StoreMounts mounts)
      throws IOException {
    StoreLimits defaults = StoreLimits.DEFAULT.over(storeOver.orElse(StoreLimits.DEFAULT.bytes()));
    StoreLimits limits = storeAfter.isAbsent() ? defaults : defaults.after(storeAfter.get());
    OpenDirectory.Options owner =
        new OpenDirectory.Options(
            effectiveId("uid"), effectiveId("gid"), false, System::nanoTime, program::note);
    boolean isRootOwned =
        effectiveId("uid") == 0 && Files.getAttribute(library.directory(), "unix:uid").equals(0);
    Mount.Options mountOptions =
        new Mount.Options(
            LiveDirectory.MOUNT_SOURCE,
            flags(isRootOwned ? Set.of() : UNTRUSTED),
            allowOther.get(),
            true);
    try (LiveDirectory files = LiveDirectory.open(library, owner, limits);
        Mount mount =
            Mount.of(
                directory, files.requests(), mountOptions, this::report, library.diskServers())) {
      mounts.register(directory);
      mount.readFarAhead();
      files.background().start();
      serve(mount::awaitEnd, directory);
    }
  }

  /**
   * Returns the flags given with {@code -o}.
   *
   * @param always flags that the user cannot turn off
   */
  private Set<MountFlag> flags(Set<MountFlag> always) {
    Set<MountFlag> flags = EnumSet.noneOf(MountFlag.class);
    if (!options.isAbsent()) {
      flags.addAll(options.get().flags());
    }
    flags.addAll(always);
    return flags;
  }

  private static int effectiveId(String which) throws IOException {
    return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:" + which);
  }

  private FuseNode files(LibraryServices library, LibraryFolder folder, String what)
      throws IOException {
    int colon = what.indexOf(':');
    String partition = colon < 0 ? null : what.substring(colon + 1);
    ImageReference image = ImageReference.parse(colon < 0 ? what : what.substring(0, colon));
    unexamined(library).of(new PathReference(image, partition, new byte[] {'/'})).warn();
    return folder.files(image, partition);
  }

  /** Returns the mount point, which must not hide the store. */
  private Path directory(LibraryServices library) throws IOException {
    Path directory = Path.of(second.isAbsent() ? first.get() : second.get());
    Path real = directory.toRealPath();
    Mount.unmountDead(real);
    if (!Files.isDirectory(real)) {
      throw new NotDirectoryException(directory.toString());
    }
    Path store = library.directory().toRealPath();
    if (store.startsWith(real) || real.startsWith(store)) {
      throw new LibraryException(
          directory
              + " and the store "
              + store
              + " overlap; choose a mount point that neither contains the store nor is inside it");
    }
    return real;
  }

  private void report(String path, Throwable failure) {
    program.note(path + ": " + failure.getMessage());
  }

  private void serve(Signals.Waiting end, Path directory) throws IOException {
    // In the background, this line tells the parent process that the mount is ready.
    try (TextOutput text = report(!background.get())) {
      text.line(
          "mounted on "
              + directory
              + (background.get() ? "" : "; press Ctrl-C or run 'intarsia umount' to unmount"));
    }
    if (background.get()) {
      ServerProcess.detach();
    }
    try {
      KeyWatch.await(program, library(), end);
    } catch (IOException e) {
      if (background.get()) {
        BackgroundCommand.logFailure(directory + ": " + e.getMessage());
      }
      throw e;
    }
  }
}
