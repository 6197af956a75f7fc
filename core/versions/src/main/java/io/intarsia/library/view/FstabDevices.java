package io.intarsia.library.view;

import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the partitions and volumes of a version that an entry of {@code /etc/fstab} refers to. */
final class FstabDevices {
  private static final Pattern PATH =
      Pattern.compile(
          "/dev/((?:[hsv]|xv)d[a-z]{1,3}|nvme\\d{1,3}n\\d{1,3}|mmcblk\\d{1,3})p?(\\d{1,3})?");
  private static final Pattern LETTERS = Pattern.compile("(?:[hsv]|xv)d([a-z]{1,3})");
  private static final Pattern NUMBERS = Pattern.compile("\\D+(\\d{1,3})(?:n(\\d{1,3}))?");

  private final ChunkReader reader;
  private final StoredImage image;
  private final StoredFileSystems fileSystems;
  private final StoredPlace root;
  private final String rootDevice;
  private @Nullable List<String> defined;

  /** The root device is as fstab names it; empty if there is no entry for {@code /}. */
  FstabDevices(
      ChunkReader reader,
      StoredImage image,
      StoredFileSystems fileSystems,
      StoredPlace root,
      String rootDevice) {
    this.reader = reader;
    this.image = image;
    this.fileSystems = fileSystems;
    this.root = root;
    this.rootDevice = rootDevice;
  }

  /** All candidates; more than one if a UUID or label is not unique. */
  List<StoredPlace> find(Fstab.Line line) throws IOException {
    if (line.device().equals(rootDevice)) {
      return List.of(root);
    }
    Matcher path = PATH.matcher(line.device());
    if (path.matches()) {
      int disk = disk(path.group(1));
      String partition = path.group(2) == null ? "p0" : "p" + path.group(2);
      StoredPlace place = image.place(disk == 0 ? partition : "d" + disk + "/" + partition);
      return place != null && fits(line, place) ? List.of(place) : List.of();
    }
    List<StoredPlace> all = image.places().stream().filter(place -> isOn(line, place)).toList();
    List<StoredPlace> origins =
        all.stream().filter(place -> !place.type().startsWith("thin-snapshot")).toList();
    all = origins.isEmpty() ? all : origins; // a snapshot has the UUID and label of its origin
    return all.contains(root) && line.subvolume() != null ? List.of(root) : all;
  }

  private static boolean isOn(Fstab.Line line, StoredPlace place) {
    FileSystemManifest fs = place.fileSystem();
    return place.kind() != StoredPlace.Kind.FILE
        && line.isOn(
            place.name(),
            place.uuid(),
            place.label(),
            fs == null ? null : fs.uuid(),
            fs == null ? null : fs.label());
  }

  /** Kernel names depend on the machine, so a match by name alone may be another file system. */
  private boolean fits(Fstab.Line line, StoredPlace place) {
    FileSystemManifest fs = place.fileSystem();
    if (place.equals(root) && line.subvolume() == null) {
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
    List<String> stored = fileSystems.diskTargets();
    int disk = stored.isEmpty() ? index(name) : stored.indexOf(target(name, stored));
    return isRootByPath && disk == root.disk() ? -1 : disk;
  }

  /** The kernel names the disks of a bus in order, without the gaps that targets may have. */
  private String target(String name, List<String> stored) throws IOException {
    if (defined == null) {
      defined = DiskNames.defined(reader, image);
    }
    List<String> all =
        Stream.concat(defined.stream(), stored.stream())
            .distinct()
            .sorted(Comparator.comparing(FstabDevices::bus).thenComparingInt(FstabDevices::index))
            .toList();
    List<String> onBus = all.stream().filter(each -> bus(each).equals(bus(name))).toList();
    List<String> disks = onBus.isEmpty() ? all : onBus;
    int index = index(name);
    if (!defined.isEmpty() && index >= 0 && index < disks.size()) {
      return disks.get(index);
    }
    return disks.stream().filter(each -> index(each) == index).findFirst().orElse("");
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
