package io.intarsia.library.bootmenu;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves the devices and paths in one run of a GRUB script. */
final class GrubFiles {
  private static final Pattern PATH = Pattern.compile("(?s)(?:\\(([^)]*)\\))?(.*)");
  private static final Pattern PARTITION = Pattern.compile("hd0,(?:gpt|msdos)?(\\d{1,3})");
  private static final int LOOKUP_WORK = 200;

  private final BootDevices devices;
  private final Location home;
  private final GrubVariables variables;
  private final Branches branches;
  private final Map<String, BootDevice> named = new HashMap<>();
  private final Map<String, String> subvolumes = new TreeMap<>(Comparator.reverseOrder());

  /** By the placeholder that stands for the device. */
  private final LinkedHashMap<String, BootMenu.Failure> failedSearches = new LinkedHashMap<>();

  record Location(BootDevice device, String path) {}

  /** GRUB starts in the directory {@code home}. */
  GrubFiles(BootDevices devices, Location home, GrubVariables variables, Branches branches) {
    this.devices = devices;
    this.home = home;
    this.variables = variables;
    this.branches = branches;
    variables.set("root", name(home.device));
    variables.set("prefix", "(" + variables.get("root") + ")" + home.path);
  }

  /** The real name depends on the firmware, so this one is unknown to a comparison. */
  private String name(BootDevice device) {
    String name = GrubVariables.UNKNOWN + "device" + named.size();
    named.put(name, device);
    return name;
  }

  /** Null if the device or the path is unknown. */
  @Nullable Location locate(String file) throws LibraryException {
    branches.spend(LOOKUP_WORK + subvolumes.size());
    Matcher parts = PATH.matcher(file);
    if (!parts.matches() || !GrubVariables.isKnown(parts.group(2))) {
      return null;
    }
    String name = deviceName(parts);
    Matcher partition = PARTITION.matcher(name);
    BootDevice device =
        partition.matches()
            ? devices.partition(Integer.parseInt(partition.group(1)))
            : named.get(name);
    return device == null ? null : inSubvolume(device, parts.group(2));
  }

  private String deviceName(Matcher path) {
    String name = path.group(1) != null ? path.group(1) : variables.get("root");
    return name.replace("(", "").replace(")", "");
  }

  /** Null unless the file or its device is known to be missing. */
  BootMenu.@Nullable Failure whyMissing(String file) throws IOException {
    Location found = locate(file);
    if (found != null) {
      return found.path.startsWith("/") && found.device.type(found.path) == null
          ? new BootMenu.Failure(false, "refers to " + found.path + ", which does not exist")
          : null;
    }
    Matcher parts = PATH.matcher(file);
    String name = parts.matches() ? deviceName(parts) : "";
    Matcher partition = PARTITION.matcher(name);
    return partition.matches() && devices.partition(Integer.parseInt(partition.group(1))) == null
        ? new BootMenu.Failure(true, "reads from (" + name + "), which has no file system")
        : failedSearches.get(name);
  }

  BootMenu.@Nullable Failure lastFailedSearch() {
    return failedSearches.isEmpty() ? null : failedSearches.lastEntry().getValue();
  }

  /** SUSE's and Red Hat's GRUB can start paths at a subvolume. */
  private @Nullable Location inSubvolume(BootDevice device, String path) {
    String subvolume = device.defaultSubvolume();
    if (subvolume == null || !path.startsWith("/")) {
      return new Location(device, path);
    }
    if (!(variables.get("btrfs_subvol") + variables.get("btrfs_subvolid")).isEmpty()) {
      return null;
    }
    for (Map.Entry<String, String> mount : subvolumes.entrySet()) {
      if (path.startsWith(mount.getKey())) {
        return new Location(device, mount.getValue() + path.substring(mount.getKey().length()));
      }
    }
    boolean isResolved = device.equals(home.device) && path.startsWith(home.path);
    boolean isRelative = variables.get("btrfs_relative_path").matches("[1yY].*");
    return new Location(device, isRelative && !isResolved ? subvolume + path : path);
  }

  void mountSubvolume(String directory, String subvolume) {
    subvolumes.put(directory.endsWith("/") ? directory : directory + "/", "/" + subvolume + "/");
  }

  /** Evaluates {@code -e}, {@code -d}, {@code -f} or {@code -s}. */
  boolean test(String operator, String file) throws IOException {
    Location found = locate(file);
    if (found == null || !found.path.startsWith("/")) {
      return (!file.startsWith("(md/") || devices.hasRaid()) && branches.either();
    }
    FileType type = found.device.type(found.path);
    return switch (operator) {
      case "-e" -> type != null;
      case "-d" -> type == FileType.DIRECTORY;
      case "-f" -> type == FileType.FILE;
      default -> type == FileType.FILE && !found.device.text(found.path).isEmpty();
    };
  }

  /** The text of a file or of a range of sectors; empty if it is missing or not understood. */
  String text(String file) throws IOException {
    Location found = locate(file);
    String text = "";
    try {
      if (found != null && found.path.startsWith("/")) {
        text = found.device.text(found.path);
      } else if (found != null && found.path.matches("\\d{1,6}\\+\\d")) {
        String[] range = found.path.split("\\+", 2);
        text = found.device.sectors(Integer.parseInt(range[0]), Integer.parseInt(range[1]));
      } else {
        branches.notUnderstood("the location of " + Branches.quote(withoutDevice(file)));
      }
    } catch (LibraryException e) {
      branches.notUnderstood(Branches.quote(withoutDevice(file)) + " is unreadable");
    }
    branches.spend(text.length() / 8);
    return text;
  }

  static String withoutDevice(String file) {
    return file.startsWith("(") ? file.substring(file.indexOf(')') + 1) : file;
  }

  /** The command {@code search}. Returns whether it is certain to succeed. */
  boolean search(List<String> arguments) throws IOException {
    String kind = "file";
    String variable = null;
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      boolean hasValue = i + 1 < arguments.size() && !arguments.get(i + 1).startsWith("-");
      switch (word) {
        case "-u", "--fs-uuid" -> kind = "fs_uuid";
        case "-l", "--label" -> kind = "fs_label";
        case "-f", "--file", "-n", "--no-floppy", "--root-dev-only", "--efidisk-only" -> {}
        case "-s", "--set" -> variable = hasValue ? arguments.get(++i) : "root";
        case "-h", "--hint" -> i++;
        default -> {
          if (word.startsWith("--set=")) {
            variable = word.substring("--set=".length());
          } else if (!word.startsWith("-")) {
            keys.add(word);
          } else if (!word.matches("--hint[-\\w]*=.*")) {
            branches.notUnderstood(Branches.quote("search " + word));
          }
        }
      }
    }
    return variable != null
        && (keys.isEmpty()
            ? search(kind, variable, "root")
            : search(kind, keys.getFirst(), variable));
  }

  /** Without a match the result is unknown, because GRUB may read more than Intarsia does. */
  boolean search(String kind, String key, String variable) throws IOException {
    List<BootDevice> found = new ArrayList<>();
    switch (kind) {
      case "fs_uuid" -> found.addAll(devices.withUuid(key));
      case "fs_label" -> found.addAll(devices.withLabel(key));
      default -> {
        for (BootDevice each : devices.all()) {
          if (test("-f", "(" + name(each) + ")" + key)) {
            found.add(each);
          }
        }
      }
    }
    variables.set(
        variable, found.isEmpty() ? notFound(key) : name(branches.choose(kind + key, found)));
    return !found.isEmpty();
  }

  private String notFound(String key) {
    String name = GrubVariables.UNKNOWN + "missing" + failedSearches.size();
    if (!GrubVariables.isKnown(key)) {
      return GrubVariables.UNKNOWN;
    }
    failedSearches.put(
        name,
        new BootMenu.Failure(
            true, "searches for " + Branches.quote(key) + ", which is not in the image"));
    return name;
  }
}
