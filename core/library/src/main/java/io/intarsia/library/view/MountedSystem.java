package io.intarsia.library.view;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.store.ChunkReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The files of the system in a version as the system itself sees them: with the file systems that
 * its {@code /etc/fstab} mounts.
 */
public final class MountedSystem {
  private static final int MAX_FSTAB_BYTES = 1 << 16;

  private final ChunkReader reader;
  private final StoredImage image;
  private final FileSystemManifest fileSystem;
  private final TreePath root;
  private final Map<String, TreePath> mounts = new HashMap<>();

  private MountedSystem(ChunkReader reader, StoredImage image, StoredFileSystems.Root root)
      throws IOException {
    this.reader = reader;
    this.image = image;
    this.fileSystem = root.named().fileSystem();
    SystemRoot system = root.system();
    this.root = system == null ? TreePath.top(fileSystem) : system.directory();
    if (system != null) {
      mounts.putAll(system.mounts());
    }
    Fstab.read(fstab()).reversed().stream() // the last one lies above the others
        .filter(line -> !line.directory().equals("/"))
        .forEach(this::mount);
  }

  /** The system of an image; null where no file system is its root. */
  public static @Nullable MountedSystem of(
      ChunkReader reader, StoredImage image, StoredFileSystems fileSystems) throws IOException {
    StoredFileSystems.Root root = fileSystems.systemRoot();
    return root == null ? null : new MountedSystem(reader, image, root);
  }

  /**
   * Follows a path, symbolic links too.
   *
   * @return null when nothing is there, or links go round in circles
   */
  public @Nullable TreePath find(String path) throws IOException {
    PathWalk walk =
        new PathWalk(reader::readObject, NameRule.of(fileSystem.type()), root, root, mounts);
    try {
      return walk.find(path.getBytes(StandardCharsets.UTF_8), true);
    } catch (LibraryException e) {
      return null;
    }
  }

  private String fstab() throws IOException {
    TreePath found = find("/etc/fstab");
    DirectoryEntry entry = found == null ? null : found.entry();
    if (entry == null || entry.type() != FileType.FILE || entry.size() > MAX_FSTAB_BYTES) {
      return "";
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      ContentBytes.copy(reader, entry.content(), text);
    } catch (LibraryException e) {
      return "";
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  private void mount(Fstab.Line line) {
    for (StoredPlace place : image.places()) {
      FileSystemManifest mounted = place.fileSystem();
      if (mounted != null
          && !mounted.equals(fileSystem)
          && line.isOn(
              place.name(), place.uuid(), place.label(), mounted.uuid(), mounted.label())) {
        byte[] where = line.directory().getBytes(StandardCharsets.UTF_8);
        mounts.putIfAbsent(new String(where, StandardCharsets.ISO_8859_1), TreePath.top(mounted));
        return;
      }
    }
  }
}
