package io.intarsia.library.guest;

import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.DefinedDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the partitions and volumes of a version that an entry of {@code /etc/fstab} refers to. */
public final class FstabDevices {
  private static final Pattern PATH =
      Pattern.compile(
          "/dev/((?:[hsv]|xv)d[a-z]{1,3}|nvme\\d{1,3}n\\d{1,3}|mmcblk\\d{1,3})p?(\\d{1,3})?");
  private static final Pattern LETTERS = Pattern.compile("(?:[hsv]|xv)d([a-z]{1,3})");
  private static final Pattern NUMBERS = Pattern.compile("\\D+(\\d{1,3})(?:n(\\d{1,3}))?");
  private static final Pattern MBR_PARTITION =
      Pattern.compile("(?i)PARTUUID=(\\p{XDigit}{8})-(\\p{XDigit}{2})");

  /** The links of udev to a local disk and its partitions. */
  private static final Pattern LINK =
      Pattern.compile(
          "/dev/disk/(by-(?:id|path)/(?!dm-|md-|lvm-|ip-|.*usb-|.*fc-0x).+?)(?:-part(\\d{1,3}))?");

  private final StoredImage image;
  private final GuestDisks disks;
  private final StoredPlace root;
  private final List<Fstab.Line> fstab;
  private final String rootDevice;
  private @Nullable Map<String, Set<Integer>> linked;

  /** For the system in {@code root}, which has these entries. */
  FstabDevices(StoredImage image, GuestDisks disks, StoredPlace root, List<Fstab.Line> fstab) {
    this.image = image;
    this.disks = disks;
    this.root = root;
    this.fstab = List.copyOf(fstab);
    this.rootDevice = Fstab.rootDevice(fstab);
  }

  /** All candidates, those on the root's disk first; several if a UUID or label is not unique. */
  public List<StoredPlace> find(Fstab.Line line) throws IOException {
    if (line.device().equals(rootDevice)) {
      return List.of(root);
    }
    Matcher path = PATH.matcher(line.device());
    if (path.matches()) {
      return partition(line, disk(path.group(1)), path.group(2));
    }
    Matcher link = LINK.matcher(line.device());
    if (link.matches()) {
      return partition(line, linkedDisk(line, link.group(1)), link.group(2));
    }
    List<StoredPlace> all = prefer(identified(line), place -> !place.isSnapshot());
    if (line.device().startsWith("/dev/")) { // another machine's volume group may have this name
      all = prefer(all, place -> place.disk() == root.disk());
    }
    return all.contains(root) && line.subvolume() != null
        ? List.of(root)
        : all.stream().sorted(Comparator.comparing(place -> place.disk() != root.disk())).toList();
  }

  /** The {@code vda} in {@code /dev/vda1}; null if the device is not named by the kernel. */
  static @Nullable String kernelDisk(String device) {
    Matcher path = PATH.matcher(device);
    return path.matches() ? path.group(1) : null;
  }

  /** Whether a device has the kernel's name for a disk that is not in the version. */
  boolean isOnAnotherDisk(String device) throws IOException {
    String name = kernelDisk(device);
    return name != null && (disk(name) < 0 || disk(name) >= image.disks().size());
  }

  private static List<StoredPlace> prefer(List<StoredPlace> all, Predicate<StoredPlace> test) {
    return all.stream().anyMatch(test) ? all.stream().filter(test).toList() : all;
  }

  private List<StoredPlace> partition(Fstab.Line line, int disk, @Nullable String number) {
    StoredPlace place = image.partition(disk, number == null ? 0 : Integer.parseInt(number));
    return place != null && fits(line, place) ? List.of(place) : List.of();
  }

  /** The places with the entry's UUID, label or volume name. */
  private List<StoredPlace> identified(Fstab.Line line) throws IOException {
    Matcher mbr = MBR_PARTITION.matcher(line.device());
    if (!mbr.matches()) {
      return image.places().stream().filter(place -> isOn(line, place)).toList();
    }
    List<StoredPlace> places = new ArrayList<>();
    for (int disk = 0; disk < image.disks().size(); disk++) {
      StoredPlace place = image.partition(disk, Integer.parseInt(mbr.group(2), 16));
      if (place != null && disks.signature(disk) == Integer.parseUnsignedInt(mbr.group(1), 16)) {
        places.add(place);
      }
    }
    return places;
  }

  /** The disk that a link leads to; -1 if it is not stored, or if that is ambiguous. */
  private int linkedDisk(Fstab.Line line, String link) throws IOException {
    int known = knownDisk(link);
    if (known >= 0 || disks.defined().size() > image.disks().size()) {
      return known; // otherwise it could be a disk that the backup excludes
    }
    if (linked == null) {
      linked = fittingDisks(fstab.isEmpty() ? List.of(line) : fstab);
    }
    Set<Integer> fitting = linked.getOrDefault(link, Set.of());
    boolean isUnique = fitting.size() == 1 && Collections.frequency(linked.values(), fitting) == 1;
    return isUnique ? fitting.iterator().next() : -1;
  }

  /** The disk of a link according to the entry for {@code /} or the VM's definition, or -1. */
  private int knownDisk(String link) throws IOException {
    Matcher rootLink = LINK.matcher(rootDevice);
    if (rootLink.matches() && rootLink.group(1).equals(link)) {
      return root.disk();
    }
    List<DefinedDisk> found = disks.defined().stream().filter(each -> each.hasLink(link)).toList();
    return found.size() == 1 ? disks.targets().indexOf(found.getFirst().target()) : -1;
  }

  /**
   * For each link, the disks that have a suitable, otherwise unused partition for all its entries.
   */
  private Map<String, Set<Integer>> fittingDisks(List<Fstab.Line> lines) throws IOException {
    Set<String> used = new HashSet<>();
    Set<Integer> unnamed = new HashSet<>(disks.bootOrder());
    for (Fstab.Line line : lines) {
      Matcher link = LINK.matcher(line.device());
      if (link.matches()) {
        unnamed.remove(knownDisk(link.group(1)));
      } else {
        find(line).forEach(place -> used.add(place.name()));
      }
    }
    Map<String, Set<Integer>> fitting = new HashMap<>();
    for (Fstab.Line line : lines) {
      Matcher link = LINK.matcher(line.device());
      if (link.matches() && knownDisk(link.group(1)) < 0) {
        fitting
            .computeIfAbsent(link.group(1), _ -> new HashSet<>(unnamed))
            .removeIf(disk ->
                partition(line, disk, link.group(2)).stream()
                    .allMatch(place -> place.fileSystem() == null || used.contains(place.name())));
      }
    }
    return fitting;
  }

  private static boolean isOn(Fstab.Line line, StoredPlace place) {
    FileSystemManifest fs = place.fileSystem();
    return place.kind() != StoredPlace.Kind.FILE
        && line.isOn(
            place.name().replaceFirst("~\\d+", ""), // the suffix of a duplicate name
            place.uuid(),
            place.label(),
            fs == null ? null : fs.uuid(),
            fs == null ? null : fs.label());
  }

  /** Kernel names depend on the machine, so a match by name alone may be another file system. */
  private boolean fits(Fstab.Line line, StoredPlace place) {
    FileSystemManifest fs = place.fileSystem();
    if (place.equals(root) && line.subvolume() == null && !line.directory().equals("/")) {
      return false;
    }
    String family = fs == null ? "" : fs.type().replaceFirst("\\d+$", "");
    return line.type().equals("auto") || line.type().replace("msdos", "vfat").contains(family);
  }

  /** The number of the disk that the guest's kernel calls {@code vdb}; -1 if it is not stored. */
  private int disk(String name) throws IOException {
    Matcher rootPath = PATH.matcher(rootDevice);
    boolean isRootByPath = rootPath.matches();
    if (isRootByPath && rootPath.group(1).equals(name)) {
      return root.disk();
    }
    List<String> stored = disks.targets();
    int disk = stored.isEmpty() ? index(name) : stored.indexOf(target(name, stored));
    return isRootByPath && disk == root.disk() ? -1 : disk;
  }

  /** The kernel names the disks of a bus in order, without the gaps that targets may have. */
  private String target(String name, List<String> stored) throws IOException {
    List<String> defined = disks.defined().stream().map(DefinedDisk::target).toList();
    List<String> all =
        Stream.concat(defined.stream(), stored.stream())
            .distinct()
            .sorted(Comparator.comparing(FstabDevices::bus).thenComparingInt(FstabDevices::index))
            .toList();
    List<String> onBus = all.stream().filter(each -> bus(each).equals(bus(name))).toList();
    List<String> named = onBus.isEmpty() ? all : onBus;
    int index = index(name);
    if (!defined.isEmpty() && index >= 0 && index < named.size()) {
      return named.get(index);
    }
    return named.stream().filter(each -> index(each) == index).findFirst().orElse("");
  }

  /** Linux calls IDE disks {@code sd}, like SCSI and SATA disks. */
  private static String bus(String name) {
    return name.substring(0, 2).replace("hd", "sd");
  }

  /** 0 for {@code vda}, {@code nvme0n1} and {@code mmcblk0}; -1 for an unknown kind of name. */
  private static int index(String name) {
    Matcher letters = LETTERS.matcher(name);
    if (letters.matches()) {
      return letters.group(1).chars().reduce(0, (sum, letter) -> sum * 26 + letter - 'a' + 1) - 1;
    }
    Matcher numbers = NUMBERS.matcher(name);
    if (!numbers.matches()) {
      return -1;
    }
    int namespace = numbers.group(2) == null ? 1 : Integer.parseInt(numbers.group(2));
    return Integer.parseInt(numbers.group(1)) + namespace - 1;
  }
}
