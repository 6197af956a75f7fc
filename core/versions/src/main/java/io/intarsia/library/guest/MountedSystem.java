package io.intarsia.library.guest;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryLookup;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountTable;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files of a version as its guest sees them, with the file systems that it mounts. */
public final class MountedSystem {
  /** Each recursive bind mount can double the number of mounts. */
  private static final int MAX_BOUND_BELOW = 1000;

  private final ChunkReader reader;
  private final DirectoryLookup directories;
  private final GuestFileSystems fileSystems;
  private final boolean lenient;
  private final MountTable mounts = new MountTable();
  private final Set<String> foreign = new HashSet<>();
  private MountedPath root;
  private List<Fstab.Line> fstab = List.of();
  private boolean metDamage;
  private int boundBelow;

  /** The problems of the mounts whose files belong on the machine's disks. */
  private final Set<String> diskProblems = new HashSet<>();

  /** The problems of the other mounts that the guest makes at boot, such as network shares. */
  private final Set<String> otherProblems = new HashSet<>();

  private MountedSystem(
      ChunkReader reader,
      GuestFileSystems fileSystems,
      GuestFileSystems.Root found,
      boolean lenient) {
    this.reader = reader;
    this.directories = new DirectoryLookup(reader::readObject);
    this.fileSystems = fileSystems;
    this.lenient = lenient;
    this.root = rootWithSubvolumes(found, mounts);
  }

  /**
   * Reads the mounts of a version.
   *
   * @param lenient whether to also mount {@code noauto} entries and the first of several candidates
   * @return null if no file system is its root
   */
  public static @Nullable MountedSystem of(
      ChunkReader reader, StoredImage image, GuestFileSystems fileSystems, boolean lenient)
      throws IOException {
    GuestFileSystems.Root found = fileSystems.systemRoot();
    if (found == null) {
      return null;
    }
    MountedSystem system = new MountedSystem(reader, fileSystems, found, lenient);
    system.mountAll(image);
    return system;
  }

  /**
   * Leniently reads the mounts of any system of a version.
   *
   * @param foreign the places of other systems, which the fstab of a copy still names
   */
  public static MountedSystem of(
      StoredImage image,
      GuestFileSystems fileSystems,
      GuestFileSystems.Root root,
      Set<String> foreign)
      throws IOException {
    MountedSystem system = new MountedSystem(fileSystems.reader(), fileSystems, root, true);
    system.foreign.addAll(foreign);
    system.foreign.remove(root.partition());
    system.mountAll(image);
    return system;
  }

  /** The system's root directory, with only the mounts that come from the same file system. */
  static MountedPath rootWithSubvolumes(GuestFileSystems.Root found, MountTable mounts) {
    Named named = found.named();
    SystemRoot system = found.system();
    if (system == null) {
      return new MountedPath(MountedPath.top(named.fileSystem()).path(), named, mounts, null);
    }
    system
        .mounts()
        .forEach((point, source) ->
            mounts.mount(MountTable.path(point), new MountedPath(source, named, mounts, null)));
    return new MountedPath(system.directory(), named, mounts, null);
  }

  /** The root directory, with all mounts. */
  public MountedPath root() {
    return root;
  }

  /** The mounts of the machine's own disks that were not followed. */
  List<MountedPath.Problem> unfollowed() {
    return root.problems().stream().filter(each -> diskProblems.contains(each.reason())).toList();
  }

  /** The other mounts that hide this file from the guest. */
  List<MountedPath.Problem> covering(MountedPath file) {
    return root.problems().stream()
        .filter(
            each -> each.reason().equals(file.problem()) && otherProblems.contains(each.reason()))
        .toList();
  }

  /** Whether mounts may be missing because of damage in the store. */
  public boolean metDamage() {
    return metDamage;
  }

  /** Resolves a path, following symbolic links; null if it is missing or the links loop. */
  public @Nullable TreePath find(String path) throws IOException {
    MountedPath found = find(root, path);
    return found == null ? null : found.path();
  }

  /** Like {@link #find}, but also tells in which file system the file is. */
  public @Nullable MountedPath locate(String path) throws IOException {
    return find(root, path);
  }

  private @Nullable MountedPath find(MountedPath top, String path) throws IOException {
    try {
      return new PathWalk(directories, top, top).find(bytes(path), true);
    } catch (LibraryException e) {
      return null;
    }
  }

  /** Mounts in the order of systemd: outer directories first, bind mounts after their sources. */
  private void mountAll(StoredImage image) throws IOException {
    fstab = readFstab(image);
    List<Fstab.Line> lines = new ArrayList<>(fstab);
    List<Fstab.Line> others = new ArrayList<>();
    boolean hasAllOthers = new OtherMounts(reader, image, root).addTo(others);
    for (Fstab.Line other : others) {
      if (lines.stream().noneMatch(line -> line.directory().equals(other.directory()))) {
        lines.add(other);
      }
    }
    FstabDevices devices = fileSystems.devices(root.fileSystem().partition(), lines);
    lines.removeIf(line -> isRoot(line) || (line.isVirtual() && !line.type().equals("tmpfs")));
    List<Fstab.Line> deferred = new ArrayList<>();
    for (Fstab.Line line : MountOrder.of(lines)) {
      if (!mount(line, devices, false)) {
        deferred.add(line);
      }
    }
    for (Fstab.Line line : deferred) {
      mount(line, devices, true);
    }
    if (!hasAllOthers) {
      noteUnreadable(image, "a mount unit or setting");
    }
  }

  private void noteUnreadable(StoredImage image, String what) {
    metDamage = true;
    if (image.places().size() > 1 && root.problem() == null) {
      String problem =
          what + " is unreadable, so other file systems may only be available as NAME:PART:/path";
      root = new MountedPath(root.path(), root.fileSystem(), mounts, problem);
      diskProblems.add(problem);
    }
  }

  private List<Fstab.Line> readFstab(StoredImage image) throws IOException {
    try {
      MountedPath file = find(root, "/etc/fstab");
      return file == null
          ? List.of()
          : Fstab.read(ContentBytes.text(reader, file.entry(), Fstab.MAX_BYTES));
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      noteUnreadable(image, "/etc/fstab");
      return List.of();
    }
  }

  /** Returns false if the mount point does not exist yet; a later mount may provide it. */
  private boolean mount(Fstab.Line line, FstabDevices devices, boolean isLastTry)
      throws IOException {
    byte[] point = bytes(line.directory());
    try {
      MountedPath target = find(root, line.directory());
      if (target == null && !isLastTry) {
        return false;
      }
      point = target == null ? point : target.shown();
      if (line.isVirtual()) {
        if (line.isAutomatic() && target != null && hasEntries(target)) {
          throw new LibraryException("that hides the stored files from the guest");
        }
        return true;
      }
      MountedPath source = line.isBind() ? bindSource(line) : source(line, devices, point);
      if (source == null || point.length == 1) {
        return true;
      }
      if (target == null || target.entry().type() != source.entry().type()) {
        throw new LibraryException(
            "the mount point does not exist; you can find the files in partition "
                + source.fileSystem().partition());
      }
      List<MountedPath> inner = line.isRecursiveBind() ? source.mountsBelow() : List.of();
      mounts.mount(point, source);
      bindBelow(point, source, inner);
    } catch (LibraryException e) {
      fail(line, point, String.valueOf(e.getMessage()));
    } catch (DamagedException | MissingChunkException | InvalidObjectException e) {
      metDamage = true;
      fail(line, point, "the directory is damaged in the store");
    }
    return true;
  }

  private boolean hasEntries(MountedPath directory) throws IOException {
    return directory.entry().type() == FileType.DIRECTORY
        && new DirectoryCursor(reader::readObject, directory.entry().requireDirectory()).next()
            != null;
  }

  private void bindBelow(byte[] point, MountedPath source, List<MountedPath> inner)
      throws LibraryException {
    boundBelow += inner.size();
    if (boundBelow > MAX_BOUND_BELOW) {
      throw new LibraryException("it repeats too many other mounts");
    }
    int start = source.shown().length == 1 ? 0 : source.shown().length;
    for (MountedPath each : inner) {
      String rest = new String(each.shown(), StandardCharsets.ISO_8859_1).substring(start);
      mounts.mount(MountTable.path(new String(point, StandardCharsets.ISO_8859_1) + rest), each);
    }
  }

  private void fail(Fstab.Line line, byte[] point, String reason) {
    String origin = fstab.contains(line) ? "the image's /etc/fstab" : "the image";
    String entry = origin + " mounts " + line.device() + " at " + line.directory();
    String problem = entry + ", but " + reason;
    mounts.fail(point, problem);
    if (line.isBind() ? hasUnfollowedSource(line) : DiskMounts.isExpected(line)) {
      diskProblems.add(problem);
    } else if (line.isAutomatic()) {
      otherProblems.add(problem);
    }
  }

  /** Whether the source of a bind mount is on a disk whose mount was not followed. */
  private boolean hasUnfollowedSource(Fstab.Line bind) {
    try {
      MountedPath source = find(root, bind.device());
      String problem =
          source == null
              ? new PathWalk(directories, root, root).whyMissing(bytes(bind.device()))
              : source.problem();
      return bind.isAutomatic() && diskProblems.contains(problem);
    } catch (IOException e) {
      DebugLog.ignored("cannot resolve the source of a bind mount", e);
      return bind.isAutomatic();
    }
  }

  private @Nullable MountedPath bindSource(Fstab.Line line) throws IOException {
    if (!line.isAutomatic()) {
      return null;
    }
    MountedPath source = find(root, line.device());
    if (source == null || source.problem() != null) {
      throw new LibraryException("the source of this bind mount was not found in this version");
    }
    return source;
  }

  /** The source of an entry, or null to skip it; throws with the reason if it cannot be mounted. */
  private @Nullable MountedPath source(Fstab.Line line, FstabDevices devices, byte[] point)
      throws IOException {
    List<StoredPlace> places =
        devices.find(line).stream().filter(place -> !foreign.contains(place.name())).toList();
    boolean isMounted = mounts.source(point) != null;
    if (places.isEmpty()) {
      // without disk names, a subvolume on an unknown device path is taken to be the root's
      boolean isOwnSubvolume =
          isMounted
              && line.subvolume() != null
              && line.device().startsWith("/dev/")
              && fileSystems.diskTargets().isEmpty();
      if (isOwnSubvolume || !line.isAutomatic()) {
        return null;
      }
      throw new LibraryException(
          DiskMounts.isOverlay(line)
              ? "overlays are not merged; the changed files are in its upper directory"
              : "that file system was not found in this version");
    }
    String names = String.join(" and ", places.stream().map(StoredPlace::name).toList());
    if (!line.isAutomatic() && !lenient) {
      if (isMounted) {
        return null;
      }
      throw new LibraryException(
          "Intarsia skips entries marked noauto; browse that file system as partition " + names);
    }
    if (places.size() > 1 && !lenient) {
      throw new LibraryException(
          "the device is ambiguous (it matches " + names + "); choose one with NAME:PART:/path");
    }
    FileSystemManifest fs = places.getFirst().fileSystem();
    if (fs == null) {
      throw new LibraryException(names + " has no readable file system");
    }
    MountedPath top = MountedPath.top(new Named(places.getFirst().name(), fs));
    MountedPath source = fs.type().equals("btrfs") ? find(top, subvolume(line, fs, names)) : top;
    if (source == null) {
      throw new LibraryException(
          "the btrfs subvolume named in that entry does not exist in partition " + names);
    }
    return source;
  }

  private static String subvolume(Fstab.Line line, FileSystemManifest fs, String partition)
      throws LibraryException {
    String named = line.subvolume();
    if (named != null || line.options().contains("subvolid=5")) {
      return named == null ? "/" : named;
    }
    if (line.options().stream().anyMatch(option -> option.startsWith("subvolid="))) {
      throw new LibraryException(
          "the subvolid mount option is not supported; you can find the files in partition "
              + partition);
    }
    byte[] chosen = fs.defaultRoot();
    return chosen == null ? "/" : new String(chosen, StandardCharsets.UTF_8);
  }

  private static boolean isRoot(Fstab.Line line) {
    return line.directory().equals("/");
  }

  private static byte[] bytes(String path) {
    return path.getBytes(StandardCharsets.UTF_8);
  }
}
