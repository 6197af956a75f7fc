package io.intarsia.library.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.fixture.MemoryObjects;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.Entries;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.MountTable;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the directory layouts that installers create. */
class SystemRootFinderTest {
  private final MemoryObjects objects = new MemoryObjects();

  private DirectoryEntry dir(String name, DirectoryEntry... entries) throws IOException {
    return Entries.directory(name, Entries.write(objects, entries));
  }

  /** Creates the directories of a path, with the entries in the innermost one. */
  private DirectoryEntry nestedDir(String path, DirectoryEntry... entries) throws IOException {
    int slash = path.indexOf('/');
    return slash < 0
        ? dir(path, entries)
        : dir(path.substring(0, slash), nestedDir(path.substring(slash + 1), entries));
  }

  private DirectoryEntry etc() throws IOException {
    return dir("etc", Entries.file("os-release", ContentId.EMPTY));
  }

  private @Nullable SystemRoot find(String type, @Nullable String defaultRoot, DirectoryEntry root)
      throws IOException {
    List<String> notes = List.of();
    FileSystemManifest fs =
        defaultRoot == null
            ? new FileSystemManifest(
                type, null, null, 1, "test/1", root, 0, 0, notes, List.of(), null, null)
            : new FileSystemManifest(
                type,
                null,
                null,
                1,
                "test/1",
                root,
                0,
                0,
                notes,
                List.of(),
                defaultRoot.getBytes(UTF_8),
                null);
    return new SystemRootFinder(objects, null, fs, List.of()).find();
  }

  private static @Nullable String path(@Nullable SystemRoot root) {
    return root == null ? null : new String(root.directory().path(), UTF_8);
  }

  @ParameterizedTest
  @CsvSource({"@", "@rootfs", "root", "@/.snapshots/1/snapshot"})
  void findsTheRootSubvolumesOfCommonDistributions(String subvolume) throws IOException {
    assertThat(path(find("btrfs", null, dir("", nestedDir(subvolume, etc())))))
        .isEqualTo("/" + subvolume);
    assertThat(find("xfs", null, dir("", nestedDir(subvolume, etc())))).isNull();
  }

  @Test
  void prefersTheDefaultSubvolume() throws IOException {
    DirectoryEntry snapshots =
        dir(
            ".snapshots",
            nestedDir("1/snapshot", etc()),
            nestedDir("7/snapshot", etc()),
            nestedDir("8/snapshot", etc()));
    String chosen = "/@/.snapshots/7/snapshot";
    assertThat(path(find("btrfs", chosen, dir("", dir("@", snapshots))))).isEqualTo(chosen);
  }

  @ParameterizedTest
  @CsvSource({"xfs, ''", "btrfs, root/"})
  void findsOstreeDeployments(String type, String below) throws IOException {
    DirectoryEntry deploy = dir("deploy", dir("abc.0", etc()));
    DirectoryEntry os =
        nestedDir(below + "ostree/deploy", dir("fedora-coreos", deploy, dir("var")));
    SystemRoot root = find(type, null, dir("", os));
    String system = "/" + below + "ostree/deploy/fedora-coreos";
    assertThat(path(root)).isEqualTo(system + "/deploy/abc.0");
    assertThat(Objects.requireNonNull(root).mounts())
        .extractingByKey("/var")
        .satisfies(mount -> assertThat(new String(mount.path(), UTF_8)).isEqualTo(system + "/var"));
  }

  @Test
  void resolvesSymlinksAcrossMountedSubvolumes() throws IOException {
    DirectoryEntry home = dir("@home", Entries.file("file", ContentId.EMPTY));
    DirectoryEntry system = dir("@", dir("home"), etc(), Entries.symlink("link", "/home/file"));
    FileSystemManifest fs =
        new FileSystemManifest(
            "btrfs",
            null,
            null,
            1,
            "test/1",
            dir("", system, home),
            0,
            0,
            List.of(),
            List.of(),
            null,
            null);
    MountedPath top = MountedPath.top(fs);
    TreePath root =
        Objects.requireNonNull(PathWalk.findIn(objects, fs, "/@".getBytes(UTF_8), true));
    TreePath shown = new TreePath(root.path(), root.entry(), "/".getBytes(UTF_8));
    TreePath mounted = PathWalk.findIn(objects, fs, "/@home".getBytes(UTF_8), true);
    SystemRoot subvolumes = new SystemRoot(shown, Map.of("/home", Objects.requireNonNull(mounted)));
    MountedPath inside =
        MountedSystem.rootWithSubvolumes(
            new GuestFileSystems.Root(top.fileSystem(), subvolumes), new MountTable());
    PathWalk walk = new PathWalk(objects, top, inside);
    TreePath found = Objects.requireNonNull(walk.find("/@/link".getBytes(UTF_8), true)).path();
    assertThat(new String(found.path(), UTF_8)).isEqualTo("/@home/file");
    assertThat(new String(found.shown(), UTF_8)).isEqualTo("/home/file");
  }

  private StoredPlace place(String name, String type, String fs, DirectoryEntry... entries)
      throws IOException {
    FileSystemManifest files =
        new FileSystemManifest(
            fs, null, null, 1, "test/1", dir("", entries), 0, 0, List.of(), List.of(), null, null);
    return new StoredPlace(
        name, StoredPlace.Kind.PARTITION, 0, 0L, 1, type, null, null, List.of(), null, null, files);
  }

  private String rootOf(StoredPlace... places) throws IOException {
    StoredImage image = new StoredImage(List.of(), List.of(places), null);
    return new GuestFileSystems(objects, image).require(null).partition();
  }

  private static StoredPlace unread(String type, String signature) {
    return new StoredPlace(
        "p9",
        StoredPlace.Kind.PARTITION,
        0,
        0L,
        1,
        type,
        null,
        null,
        List.of(),
        signature,
        signature + " is not read; stored as blocks",
        null);
  }

  @Test
  void doesNotGuessTheRootIfAnUnreadPlaceMayHoldIt() throws IOException {
    StoredPlace luks = unread("0x83", "crypto_LUKS");
    StoredPlace boot = place("boot", "0x83", "ext4", dir("grub"));
    for (StoredPlace other :
        List.of(
            boot,
            place("efi", "0xef", "vfat", dir("EFI")),
            place("rescue", "0x27", "ntfs", nestedDir("Windows/System32")),
            place("rescue by Linux", "0x27", "ext4", etc()),
            place("nested VM", "partition on thin", "ext4", etc()))) {
      assertThat(rootOf(other)).isEqualTo(other.name());
      assertThatThrownBy(() -> rootOf(other, luks)).hasMessageContaining("may be in p9");
    }
    assertThat(rootOf(luks, place("linux", "0x83", "ext4", etc()))).isEqualTo("linux");
    assertThat(rootOf(boot, unread("0x82", "crypto_LUKS"))).as("encrypted swap").isEqualTo("boot");
    assertThat(rootOf(boot, unread("0x83", "DM_verity_hash"))).isEqualTo("boot");
  }

  @Test
  void prefersTheWindowsSystemPartitionToAuxiliaryOnes() throws IOException {
    DirectoryEntry windows =
        nestedDir("WINDOWS/system32/config", Entries.file("software", ContentId.EMPTY));
    StoredPlace system = place("system", "0x07", "ntfs", windows);
    List<StoredPlace> others =
        List.of(
            place("efi", "0xef", "vfat", dir("EFI")),
            place("reserved", "0x07", "ntfs", dir("Boot")),
            place("rescue", "0x27", "ntfs", dir("Users"), windows),
            place("rescue by Linux", "0x27", "ext4", etc()),
            place("data", "0x83", "ext4", dir("Windows")),
            place("copies", "0x07", "ntfs", dir("Users"), nestedDir("Windows/System32")),
            place("copies of Linux", "0x07", "exfat", etc()));
    for (StoredPlace other : others) {
      assertThat(rootOf(other, system)).as(other.name()).isEqualTo("system");
      assertThat(rootOf(system, other)).as(other.name()).isEqualTo("system");
    }
    assertThat(rootOf(system, place("linux", "0x83", "ext4", etc()))).isEqualTo("linux");
  }
}
