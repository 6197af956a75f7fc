package io.intarsia.cli.command;

import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.directory.LiveDirectory;
import io.intarsia.directory.storing.Storing;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.fuse.kernel.MountFlag;
import io.intarsia.fuse.kernel.ServerProcess;
import io.intarsia.fuse.library.LibraryFolder;
import io.intarsia.fuse.node.Node;
import io.intarsia.library.Library;
import io.intarsia.library.defaults.DefaultVersion;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.edit.FlushImage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** Shows the library, or one file system, as a directory. */
final class MountCommand extends LibraryCommand {
  /** Set for the process that serves in the background. */
  private static final String IN_BACKGROUND = "INTARSIA_IN_BACKGROUND";

  /** Files that somebody else may have made get no rights of root's. */
  private static final Set<MountFlag> OF_OTHERS =
      EnumSet.of(MountFlag.NO_SETUID, MountFlag.NO_DEVICES);

  private final Word<String> first =
      parameter(
          "[NAME[@V][:PART]]",
          "One version's file system: PART as 'show' lists it, else the root file system. Without"
              + " it the directory shows the whole library.");
  private final Word<String> second = optionalParameter("DIR", "An empty directory.");
  private final Word<Boolean> forOthers =
      flag(
          "--allow-other",
          "Let other users in, as the modes of files and the rights on images allow. Else only you"
              + " can enter, and read everything.");

  private final Word<Boolean> writable =
      flag(
          "--rw",
          "Mount the version to change its files: a live image is made of it, which 'commit' makes"
              + " a version of. live/NAME takes one that is there.",
          "Root mounts the whole system; others one file system, by fuse2fs or ntfs-3g.");

  private final Word<Boolean> live =
      flag(
          "--live",
          "Keep files in the directory: what programs write there is deduplicated while they work."
              + " A store has one such directory.");

  private final Word<Integer> storeAfter =
      option(
          "--store-after",
          "SECONDS",
          Arguments.number(1, "no number of seconds from 1 on"),
          "With --live: store what was written after this time at the latest, 300 if not given."
              + " Files that nobody writes any more are stored after some seconds.");

  private final Word<Long> storeOver =
      option(
          "--store-over",
          "SIZE",
          Sizes::parseLong,
          "With --live: store a file earlier when it is larger than this, 8GiB if not given.");

  private final Word<MountOptions> options =
      option(
          "-o",
          "OPTIONS",
          MountOptions::parse,
          "As 'mount' has them: ro, nosuid, nodev, noexec. With --live, set-user-id programs and"
              + " device files work if root mounts a store of its own.");

  private final Word<Boolean> background =
      flag(
          "--background",
          "Return when the directory is mounted, and serve it in the background. Messages go to"
              + " standard error only if that is a file.");

  MountCommand(Intarsia program) {
    super(
        program,
        "mount",
        "Shows the library, or the files of one version, as a directory until it is unmounted.",
        "images/NAME/VERSION/disk.raw are the disks, images/NAME/VERSION/files/PART the files in"
            + " them, and live/NAME.raw the live images, which can be written.");
    withoutJson();
    examples(
        "intarsia mount /mnt                     the library",
        "intarsia mount debian@1 /mnt            the files of one version",
        "intarsia mount debian /mnt --rw         to change them",
        "intarsia mount --live /srv/images       a directory that deduplicates what is written"
            + " there",
        "intarsia mount --background /mnt        for scripts: returns when it is mounted",
        "intarsia umount /mnt                    ends it, as Ctrl-C does");
  }

  /** Live disks can be mounted themselves, by root: then the whole process must be fit for it. */
  @Override
  protected Library open() throws IOException {
    boolean showsDisks = second.isAbsent() || writable.get();
    if (showsDisks && !startsAnother()) {
      DiskServer.prepare();
    }
    return super.open();
  }

  @Override
  protected void check() {
    if (writable.get() && second.isAbsent()) {
      throw program.wrongUsage("--rw needs an image, as in 'mount debian /mnt --rw'");
    }
    if (writable.get() && !options.isAbsent()) {
      throw program.wrongUsage("-o does not go with --rw");
    }
    if (live.get() && !second.isAbsent()) {
      throw program.wrongUsage("--live takes only a directory, as in 'mount --live /srv/images'");
    }
    if (!live.get() && !(storeAfter.isAbsent() && storeOver.isAbsent())) {
      throw program.wrongUsage("--store-after and --store-over belong to --live");
    }
  }

  private boolean startsAnother() {
    return background.get() && !program.streams().environment().containsKey(IN_BACKGROUND);
  }

  /** Starts the same command as a process of its own; returns when it has mounted or failed. */
  private int startAnother() throws IOException {
    ServerProcess.servesDisks();
    String[] words = Files.readString(Path.of("/proc/self/cmdline")).split("\0", -1);
    ProcessBuilder builder = new ProcessBuilder(Arrays.copyOf(words, words.length - 1));
    builder.environment().put(IN_BACKGROUND, "1");
    Process process =
        builder
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    byte[] said = process.getInputStream().readAllBytes();
    try (TextOutput text = report()) {
      text.text(said);
    }
    try {
      return said.length > 0 ? ExitStatus.DONE : process.waitFor();
    } catch (InterruptedException e) {
      process.destroy();
      throw new InterruptedIOException();
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    if (startsAnother()) {
      return startAnother();
    }
    Path directory = directory(library);
    if (writable.get()) {
      WritableMount.run(
          library,
          first.get(),
          directory,
          mounted -> {
            mounted.notes().forEach(program::note);
            serve(mounted::awaitEnd, directory);
          });
      return ExitStatus.DONE;
    }
    if (live.get()) {
      serveFiles(library, directory);
      return ExitStatus.DONE;
    }
    String what = second.isAbsent() ? null : first.get();
    try (OpenTrees trees = library.openTrees();
        LiveImages live = new LiveImages(library)) {
      LibraryFolder folder = new LibraryFolder(library, trees, own("uid"), own("gid"));
      DefaultVersion said = new DefaultVersion(library);
      FlushImage flush =
          new FlushImage(
              live,
              directory.resolve("live"),
              made -> said.afterCommit(made).forEach(program::note));
      Node top = what == null ? folder.all(live, flush::run) : files(folder, what);
      Set<MountFlag> flags = flags(OF_OTHERS);
      if (what != null) {
        flags.add(MountFlag.READ_ONLY);
      }
      Mount.Options how =
          new Mount.Options(
              what == null ? "intarsia" : what, flags, forOthers.get(), forOthers.get());
      try (Mount mount = Mount.of(directory, top, how, this::report)) {
        serve(mount::awaitEnd, directory);
      }
    }
    return ExitStatus.DONE;
  }

  private void serveFiles(Library library, Path directory) throws IOException {
    Storing.Limits limits =
        new Storing.Limits(
            Duration.ofSeconds(storeAfter.isAbsent() ? 300 : storeAfter.get()),
            storeOver.isAbsent() ? 8L << 30 : storeOver.get());
    boolean isOfRoot =
        own("uid") == 0 && Files.getAttribute(library.directory(), "unix:uid").equals(0);
    Mount.Options how =
        new Mount.Options(
            LiveDirectory.MOUNT_SOURCE,
            flags(isOfRoot ? Set.of() : OF_OTHERS),
            forOthers.get(),
            true);
    try (LiveDirectory files =
            LiveDirectory.open(library, own("uid"), own("gid"), limits, program::note);
        Mount mount = Mount.of(directory, files.requests(), how, this::report)) {
      mount.readFarAhead();
      serve(mount::awaitEnd, directory);
    }
  }

  /**
   * What the options say.
   *
   * @param always what they cannot undo
   */
  private Set<MountFlag> flags(Set<MountFlag> always) {
    Set<MountFlag> flags = EnumSet.noneOf(MountFlag.class);
    if (!options.isAbsent()) {
      flags.addAll(options.get().flags());
    }
    flags.addAll(always);
    return flags;
  }

  /** The user or group of this process. */
  private static int own(String which) throws IOException {
    return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:" + which);
  }

  private static Node files(LibraryFolder folder, String what) throws IOException {
    int colon = what.indexOf(':');
    String partition = colon < 0 ? null : what.substring(colon + 1);
    return folder.files(
        ImageReference.parse(colon < 0 ? what : what.substring(0, colon)), partition);
  }

  /** The mount point; the store must stay in sight. */
  private Path directory(Library library) throws IOException {
    Path directory = Path.of(second.isAbsent() ? first.get() : second.get());
    Path real = directory.toRealPath();
    Mount.unmountDead(real);
    if (!Files.isDirectory(real)) {
      throw new NotDirectoryException(directory.toString());
    }
    Path store = library.directory().toRealPath();
    if (store.startsWith(real) || real.startsWith(store)) {
      throw new LibraryException(
          directory + " and the store " + store + " lie in each other: choose another directory");
    }
    return real;
  }

  private void report(String path, Throwable failure) {
    program.note(path + ": " + failure.getMessage());
  }

  private void serve(Signals.Waiting end, Path directory) throws IOException {
    // In the background, this line tells the starting process that the mount is there.
    try (TextOutput text = report(!background.get())) {
      text.line(
          "mounted on "
              + directory
              + (background.get() ? "" : "; 'intarsia umount' or Ctrl-C ends it"));
    }
    if (background.get()) {
      ServerProcess.detach();
    }
    Signals.await(end);
  }
}
