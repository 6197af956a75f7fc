package io.intarsia.library.software;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.DefaultKernels;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.guest.MountedSystem;
import io.intarsia.library.guest.SystemRoot;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredFileSystems.Named;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.files.LostFileException;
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
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adapts the system in a stored image for the package readers. */
final class StoredSystem {
  private static final int SECTOR_BYTES = 512;
  private static final int MAX_DISKS = 16;

  private final ChunkReader reader;
  private final StoredImage image;
  private final GuestFileSystems fileSystems;

  StoredSystem(ChunkReader reader, Fingerprint imageManifest) throws IOException {
    this.image = StoredImage.of(reader::readObject, imageManifest);
    this.fileSystems = new GuestFileSystems(reader, image);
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
      List<SystemFile> tops = ownDirectories(root, systems);
      for (MountedPath mount : mounted.root().mountsBelow()) {
        if (taken.add(mount.fileSystem().partition())) {
          tops.add(top(mount.fileSystem()));
        }
      }
      sources.add(new Source(root.partition(), tree(mounted), withLanguages ? tops : List.of()));
    }
    for (Named each : fileSystems.merged()) {
      if (!taken.contains(each.partition()) && !isSnap(each)) {
        List<SystemFile> tops = withLanguages ? List.of(top(each)) : List.of();
        sources.add(new Source(each.partition(), tree(each), tops));
      }
    }
    return sources;
  }

  /** Other file systems inside files do count, such as the root of a live CD. */
  private boolean isSnap(Named named) {
    StoredPlace place = image.place(named.partition());
    return place != null && place.kind() == StoredPlace.Kind.FILE && place.name().endsWith(".snap");
  }

  /**
   * A system's share of its root file system. If there are several systems, each has its own
   * subvolumes, and the first has the rest.
   */
  private List<SystemFile> ownDirectories(Root root, List<Root> systems) {
    List<SystemRoot> sharing =
        systems.stream()
            .filter(each -> each.partition().equals(root.partition()))
            .flatMap(each -> Stream.ofNullable(each.system()))
            .toList();
    if (sharing.isEmpty()) {
      return new ArrayList<>(List.of(top(root.named())));
    }
    Map<String, Share> shares = new TreeMap<>();
    if (sharing.size() > 1) {
      sharing.forEach(each -> new Share(each, each.directory()).addTo(shares));
      for (SystemRoot each : sharing) {
        each.mounts().values().forEach(mount -> new Share(each, mount).addTo(shares));
      }
    }
    new Share(sharing.getFirst(), MountedPath.top(root.named().fileSystem()).path()).addTo(shares);
    List<String> excluded = new ArrayList<>(shares.keySet());
    sharing.forEach(each -> excluded.addAll(each.inactive()));
    List<SystemFile> directories = new ArrayList<>();
    shares.forEach((path, share) -> {
      if (share.owner.equals(root.system())) {
        directories.add(
            StoredFile.at(
                reader, root.partition(), share.directory, StoredFile.below(path, excluded)));
      }
    });
    return directories;
  }

  private record Share(SystemRoot owner, TreePath directory) {
    void addTo(Map<String, Share> shares) {
      String path = new String(directory.path(), StandardCharsets.UTF_8);
      if (directory.entry().type() == FileType.DIRECTORY) {
        shares.putIfAbsent(path.equals("/") ? "" : path, this);
      }
    }
  }

  private SystemFile top(Named named) {
    return file(named, MountedPath.top(named.fileSystem()).path());
  }

  private SystemTree tree(MountedSystem system) {
    return path -> {
      MountedPath found = ContentSource.optional(() -> system.locate(path));
      return found == null ? null : file(found.fileSystem(), found.path());
    };
  }

  private SystemTree tree(Named named) {
    return path -> {
      byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
      TreePath found =
          ContentSource.optional(
              () -> PathWalk.findIn(reader::readObject, named.fileSystem(), bytes, true));
      return found == null ? null : file(named, found);
    };
  }

  private SystemFile file(Named named, TreePath path) {
    return StoredFile.at(reader, named.partition(), path, List.of());
  }

  /** As in {@link io.intarsia.packages.InstalledSoftware#defaultKernels}. */
  List<String> defaultKernels(@Nullable OperatingSystem system) throws IOException {
    try {
      return system == null || system.kernels().size() < 2
          ? List.of()
          : ContentSource.reportingLoss(
              () -> DefaultKernels.of(image, fileSystems, system.kernels()));
    } catch (LostFileException | LibraryException e) {
      DebugLog.ignored("cannot read the boot menu", e);
      return List.of();
    }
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
      if (each.fileSystem().type().equals("vfat")) {
        trees.add(tree(each));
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
