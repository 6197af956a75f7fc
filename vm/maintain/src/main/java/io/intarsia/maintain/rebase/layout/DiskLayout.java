package io.intarsia.maintain.rebase.layout;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.guest.FstabDevices;
import io.intarsia.library.guest.MountOrder;
import io.intarsia.library.guest.MountUnits;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.disk.BindMount;
import io.intarsia.maintain.disk.SystemParts;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.system.DiscoverablePartitions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The volumes of a system's disk, and what the system uses them for.
 *
 * @param scheme the type of the partition table
 * @param mounts the volume of each mount point, with those that systemd mounts without an entry
 * @param fstab the entries and the mount units, by mount point
 */
public record DiskLayout(
    String scheme,
    List<GuestVolume> volumes,
    SortedMap<String, GuestVolume> mounts,
    Map<String, Fstab.Line> fstab) {
  public static final String FSTAB = "/etc/fstab";

  /** {@code root} has the files of the root file system alone. */
  static DiskLayout read(
      Library library, ImageReference version, StoredVersion stored, SystemFiles root)
      throws IOException {
    DiskDetails details = library.show(version).disks().getFirst();
    Map<String, GuestVolume> volumes = new LinkedHashMap<>();
    try (ByteSource disk = library.openDisk(version, 0)) {
      for (PartitionDetails each : details.partitions()) {
        if (each.kind() != StoredPlace.Kind.FILE) {
          volumes.put(each.name(), GuestVolume.of(each, details.scheme(), disk));
        }
      }
    }
    DiskLayout layout =
        new DiskLayout(
            details.scheme(),
            List.copyOf(volumes.values()),
            new TreeMap<>(),
            new LinkedHashMap<>());
    String rootName = Objects.requireNonNull(VersionSystems.of(stored).root()).partition();
    GuestVolume rootVolume = volumes.get(rootName);
    if (rootVolume == null) {
      throw new LibraryException(version + ": the system is not on the first disk");
    }
    layout.mounts.put("/", rootVolume);
    List<Fstab.Line> lines = MountUnits.withFstab(new StoredRoot(root));
    FstabDevices devices = VersionSystems.devices(stored, rootName, lines);
    for (Fstab.Line line : lines) {
      layout.fstab.putIfAbsent(line.directory(), line);
      String name =
          line.directory().equals("/") ? null : SystemParts.find(devices, line, volumes.keySet());
      if (name != null) {
        layout.mounts.put(line.directory(), Objects.requireNonNull(volumes.get(name)));
      }
    }
    layout.addDiscoverable(root);
    return layout;
  }

  /** Parses fstab entries that have one character per byte. */
  public static List<Fstab.Line> parse(String text) {
    return Fstab.read(new String(SystemFiles.bytes(text), StandardCharsets.UTF_8));
  }

  private void addDiscoverable(SystemFiles root) throws IOException {
    if (root.find(DiscoverablePartitions.SYSTEMD) == null
        || root.find(DiscoverablePartitions.GENERATOR_OVERRIDE) != null) {
      return;
    }
    for (DiscoverablePartitions.Type type : DiscoverablePartitions.TYPES) {
      for (String directory : type.directories()) {
        if (!fstab.containsKey(directory)
            && root.isDirectory(directory)
            && root.children(directory).isEmpty()) {
          volumes.stream()
              .filter(each -> each.details().type().equals(type.id()) && each.hasFiles())
              .findFirst()
              .filter(each -> !mounts.containsValue(each))
              .ifPresent(each -> mounts.putIfAbsent(directory, each));
        }
      }
    }
  }

  public GuestVolume root() {
    return Objects.requireNonNull(mounts.get("/"));
  }

  /** The EFI system partition, which some builders leave with the type of a data partition. */
  public @Nullable GuestVolume efi() {
    return volumes.stream()
        .filter(GuestVolume::isEfi)
        .findFirst()
        .orElse(mounts.getOrDefault("/boot/efi", mounts.get("/efi")));
  }

  /** The file systems that are mounted at boot, apart from the root and its subvolumes. */
  public SortedMap<String, GuestVolume> otherFileSystems() {
    SortedMap<String, GuestVolume> others = new TreeMap<>();
    mounts.forEach((directory, volume) -> {
      Fstab.Line line = fstab.get(directory);
      if (!volume.equals(root())
          && volume.hasFiles()
          && (line == null || (line.isAutomatic() && line.subvolume() == null))) {
        others.put(directory, volume);
      }
    });
    return others;
  }

  /** The bind mounts that the guest makes at boot, in their order; one character per byte. */
  List<BindMount> binds() {
    return MountOrder.atBoot(List.copyOf(fstab.values())).stream()
        .filter(Fstab.Line::isBind)
        .map(line ->
            new BindMount(
                SystemFiles.normalize(RawText.encode(line.device())),
                RawText.encode(line.directory())))
        .toList();
  }

  /** Where the EFI system partition is mounted at boot; empty if it is not. */
  public String efiDirectory() {
    return otherFileSystems().entrySet().stream()
        .filter(each -> each.getValue().equals(efi()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  /** What is mounted at a directory, without identifiers; empty if nothing of this disk is. */
  public String description(String directory) {
    GuestVolume volume = mounts.get(directory);
    Fstab.Line line = fstab.get(directory);
    String subvolume = line == null ? null : line.subvolume();
    return volume == null
        ? ""
        : volume.description() + (subvolume == null ? "" : ", subvolume " + subvolume);
  }

  /** Where {@code /boot} is, which determines the paths in a boot menu. */
  public String bootLocation() {
    Fstab.Line line = fstab.getOrDefault("/boot", fstab.get("/"));
    String subvolume = line == null ? null : line.subvolume();
    if (subvolume != null) {
      return "in the subvolume " + subvolume;
    }
    return mounts.containsKey("/boot") ? "on its own volume" : "on the root file system";
  }

  /** Whether a boot menu for this layout suits the other, once its identifiers are translated. */
  public boolean bootsLike(DiskLayout other) {
    return scheme.equals(other.scheme)
        && description("/").equals(other.description("/"))
        && description("/boot").equals(other.description("/boot"));
  }

  /** The description of each mount point, and of the swap space. */
  public SortedMap<String, String> roles() {
    SortedMap<String, String> roles = new TreeMap<>();
    mounts.keySet().forEach(directory -> roles.put(directory, description(directory)));
    volumes.stream()
        .filter(GuestVolume::isSwap)
        .forEach(each -> roles.merge("swap", each.description(), (a, b) -> a + " and " + b));
    return roles;
  }

  /** The other layout's volume for each of these that has a counterpart. */
  public Map<GuestVolume, GuestVolume> match(DiskLayout other) {
    Map<GuestVolume, GuestVolume> matches = new LinkedHashMap<>();
    List<BiPredicate<GuestVolume, GuestVolume>> rules =
        List.of(
            (a, b) -> a.equals(root()) && b.equals(other.root()),
            (a, b) -> a.equals(efi()) && b.equals(other.efi()),
            (a, b) ->
                mounts.keySet().stream()
                    .anyMatch(at -> a.equals(mounts.get(at)) && b.equals(other.mounts.get(at))),
            (a, b) -> !a.uuid().isEmpty() && a.uuid().equals(b.uuid()),
            (a, b) -> a.isSwap() && b.isSwap(),
            (a, b) ->
                !mounts.containsValue(a)
                    && !other.mounts.containsValue(b)
                    && a.description().equals(b.description())
                    && a.details().type().equals(b.details().type()));
    Set<GuestVolume> free = new LinkedHashSet<>(other.volumes);
    for (BiPredicate<GuestVolume, GuestVolume> rule : rules) {
      for (GuestVolume volume : volumes) {
        if (!matches.containsKey(volume)) {
          free.stream()
              .filter(each -> rule.test(volume, each))
              .findFirst()
              .ifPresent(each -> matches.put(volume, each));
          free.remove(matches.get(volume));
        }
      }
    }
    return matches;
  }
}
