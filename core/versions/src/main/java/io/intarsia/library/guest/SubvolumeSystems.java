package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells the systems in one btrfs from snapshots and containers. Listings do not mark subvolumes,
 * but a snapshot's fstab still names its origin as the root, and a container's names none.
 *
 * <p>Paths have no final slash, so the top level is the empty path.
 */
record SubvolumeSystems(ChunkReader reader, Named named, List<Named> onDisks) {
  private static final Pattern SNAPPER = Pattern.compile(".*snapshots/\\d+/snapshot");

  static String defaultOf(FileSystemManifest fs) {
    byte[] path = fs.defaultRoot();
    return path == null ? "" : normalize(new String(path, StandardCharsets.UTF_8));
  }

  /** The subvolume with a system, which for OSTree is above its root directory. */
  static String of(Root root) {
    return Objects.requireNonNullElse(root.directory(), "").replaceFirst("/ostree/deploy/.*", "");
  }

  static boolean isSnapshot(Root root) {
    return SNAPPER.matcher(of(root)).matches();
  }

  private static String normalize(String path) {
    return ("/" + path).replaceAll("/+", "/").replaceFirst("/$", "");
  }

  /** The system that an entry starts; null if that is unclear. */
  @Nullable Root startedBy(BootEntry entry) throws IOException {
    Set<@Nullable String> paths = new HashSet<>();
    // Some kinds of initramfs combine repeated arguments, and others use the last.
    for (String flags :
        List.of(entry.argument("rootflags"), String.join(",", entry.arguments("rootflags")))) {
      paths.add(mountedBy(List.of(flags.split(",", -1))));
    }
    String path = paths.size() == 1 ? paths.iterator().next() : null;
    return path == null ? null : system(path);
  }

  /** Null for an ID, because listings have none. */
  private @Nullable String mountedBy(List<String> options) {
    String path = new Fstab.Line("", "/", "btrfs", options.reversed()).subvolume();
    if (path != null || options.contains("subvolid=5")) {
      return path == null ? "" : normalize(path);
    }
    return options.stream().anyMatch(option -> option.startsWith("subvolid="))
        ? null
        : defaultOf(named.fileSystem());
  }

  /** The systems at the top level and beside a subvolume, whose fstab or menu names themselves. */
  List<Root> installedNear(String subvolume) throws IOException {
    return near(subvolume, false);
  }

  /** Also those that a menu could start although their fstab says otherwise. */
  List<Root> bootableNear(String subvolume) throws IOException {
    return near(subvolume, true);
  }

  private List<Root> near(String subvolume, boolean withCopies) throws IOException {
    GuestDirectory top = new GuestDirectory(reader, named.fileSystem(), "");
    String standard = defaultOf(named.fileSystem());
    Set<String> paths = new LinkedHashSet<>(List.of(standard, ""));
    paths.addAll(top.list(""));
    paths.addAll(top.list(subvolume.substring(0, Math.max(0, subvolume.lastIndexOf('/')))));
    List<Root> found = new ArrayList<>();
    for (String path : paths) {
      boolean isWanted =
          Fstab.read(top.text(path + "/etc/fstab")).stream()
                  .filter(line -> line.directory().equals("/") && line.type().matches("btrfs|auto"))
                  .anyMatch(line -> withCopies || path.equals(mountedBy(line.options())))
              || hasOwnMenu(top, path);
      Root root =
          isWanted || (withCopies && top.has(path + "/ostree/deploy")) ? system(path) : null;
      if (root != null) {
        found.add(root);
      }
    }
    return found;
  }

  private static boolean hasOwnMenu(GuestDirectory top, String path) throws IOException {
    String menus = top.text(path + "/boot/grub/grub.cfg") + top.text(path + "/boot/grub2/grub.cfg");
    return !path.isEmpty()
        && Pattern.compile("subvol=/?" + Pattern.quote(path.substring(1)) + "[,\\s]")
            .matcher(menus)
            .find();
  }

  private @Nullable Root system(String path) throws IOException {
    try {
      SystemRoot system =
          SystemRootFinder.of(reader::readObject, reader, named, onDisks).inSubvolume(path);
      return system == null ? null : new Root(named, system);
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      return null;
    }
  }
}
