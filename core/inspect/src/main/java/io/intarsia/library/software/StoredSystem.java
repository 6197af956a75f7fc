package io.intarsia.library.software;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.MountedSystem;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredFileSystems.Root;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.SystemRoot;
import io.intarsia.library.view.TreePath;
import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import io.intarsia.packages.reader.SoftwareReader.Source;
import io.intarsia.packages.system.BootMethod;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
   * The system that boots, the other systems, and the remaining file systems. A file system that
   * several systems mount belongs to the first.
   */
  List<Source> sources(boolean withLanguages) throws IOException {
    List<Root> systems = ContentSource.reportingLoss(fileSystems::systems).systems();
    Set<String> taken = new HashSet<>(Set.of(StoredFileSystems.ATTACHMENTS));
    systems.forEach(each -> taken.add(each.partition()));
    List<Source> sources = new ArrayList<>();
    for (Root root : systems) {
      boolean boots = sources.isEmpty();
      MountedSystem mounted =
          ContentSource.reportingLoss(
              () -> MountedSystem.of(image, fileSystems, root, boots ? Set.of() : taken));
      SystemRoot system = root.system();
      List<SystemFile> tops = new ArrayList<>();
      tops.add(top(root.named(), system == null ? List.of() : system.inactive()));
      for (MountedPath mount : mounted.root().mountsBelow()) {
        if (taken.add(mount.fileSystem().partition())) {
          tops.add(top(mount.fileSystem(), List.of()));
        }
      }
      sources.add(
          new Source(
              root.partition(),
              path -> file(() -> mounted.find(path)),
              withLanguages ? tops : List.of()));
    }
    for (Named each : fileSystems.merged()) {
      if (!taken.contains(each.partition())) {
        List<SystemFile> tops = withLanguages ? List.of(top(each, List.of())) : List.of();
        sources.add(new Source(each.partition(), tree(each.fileSystem()), tops));
      }
    }
    return sources;
  }

  private SystemFile top(Named named, List<String> skipped) {
    return new StoredFile(reader, named.fileSystem().root(), skipped, null);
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

  /** As in {@link io.intarsia.packages.OperatingSystem#boot}. */
  @Nullable String boot() throws IOException {
    List<String> types = new ArrayList<>();
    image.places().forEach(place -> types.add(place.type().toLowerCase(Locale.ROOT)));
    List<SystemTree> trees = new ArrayList<>();
    for (Named each : fileSystems.all()) {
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
