package io.intarsia.library.software;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.MountedSystem;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.SystemRoot;
import io.intarsia.library.view.TreePath;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.system.BootMethod;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Adapts the system in a stored image for the package readers. */
final class StoredSystem {
  private static final int SECTOR_BYTES = 512;
  private static final int MAX_DISKS = 16;

  private final ChunkReader reader;
  private final StoredImage image;
  private final StoredFileSystems fileSystems;

  StoredSystem(ChunkReader reader, Fingerprint imageManifest) throws IOException {
    this.image = StoredImage.of(reader::readObject, imageManifest);
    this.fileSystems = new StoredFileSystems(reader, image);
    this.reader = fileSystems.reader();
  }

  /**
   * The system's files from its root on, where a file system is the root; then those of each other
   * file system, which may hold another system.
   */
  List<SystemTree> trees() throws IOException {
    List<SystemTree> trees = new ArrayList<>();
    MountedSystem system =
        ContentSource.optional(() -> MountedSystem.of(reader, image, fileSystems, true));
    if (system != null) {
      trees.add(path -> file(() -> system.find(path)));
    }
    StoredFileSystems.Named root = ContentSource.optional(fileSystems::root);
    for (StoredFileSystems.Named each : fileSystems.merged()) {
      if (!each.equals(root) && !each.partition().equals(StoredFileSystems.ATTACHMENTS)) {
        trees.add(tree(each.fileSystem()));
      }
    }
    return trees;
  }

  private SystemTree tree(FileSystemManifest fs) {
    return path ->
        file(() ->
            TreePath.find(reader::readObject, fs, path.getBytes(StandardCharsets.UTF_8), true));
  }

  private @Nullable SystemFile file(ContentSource.OptionalRead<TreePath> read) throws IOException {
    TreePath found = ContentSource.optional(read);
    return found == null ? null : new StoredFile(reader, found.entry());
  }

  /** The number of files and directories. */
  long entries() {
    return fileSystems.all().stream()
        .mapToLong(each -> each.fileSystem().files() + each.fileSystem().directories())
        .sum();
  }

  /** The roots of all file systems on the disks. */
  List<SystemFile> roots() throws IOException {
    List<SystemFile> roots = new ArrayList<>();
    StoredFileSystems.Root root = fileSystems.systemRoot();
    SystemRoot system = root == null ? null : root.system();
    for (StoredFileSystems.Named each : fileSystems.merged()) {
      if (!each.partition().equals(StoredFileSystems.ATTACHMENTS)) {
        boolean isSystem = root != null && each.equals(root.named());
        List<String> skipped = isSystem && system != null ? system.inactive() : List.of();
        roots.add(new StoredFile(reader, each.fileSystem().root(), skipped, null));
      }
    }
    return roots;
  }

  /** As in {@link io.intarsia.packages.OperatingSystem#boot}. */
  @Nullable String boot() throws IOException {
    List<String> types = new ArrayList<>();
    image.places().forEach(place -> types.add(place.type().toLowerCase(Locale.ROOT)));
    List<SystemTree> trees = new ArrayList<>();
    for (StoredFileSystems.Named each : fileSystems.all()) {
      FileSystemManifest fs = each.fileSystem();
      if (fs.type().equals("vfat")) {
        trees.add(tree(fs));
      }
    }
    List<byte[]> sectors = new ArrayList<>();
    for (StoredDisk disk : image.disks().subList(0, Math.min(MAX_DISKS, image.disks().size()))) {
      try (ByteSource bytes = disk.open(disk.name(), reader)) {
        if (bytes.size() >= SECTOR_BYTES) {
          sectors.add(ContentSource.reportingLoss(() -> bytes.read(0, SECTOR_BYTES)));
        }
      }
    }
    return BootMethod.of(sectors, types, trees);
  }
}
