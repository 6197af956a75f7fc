package io.intarsia.library.guest;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses {@code /etc/fstab} for mount points and btrfs subvolumes. */
public final class Fstab {
  static final int MAX_BYTES = 1 << 16;

  private static final int SPEC = 0;
  private static final int MOUNT_POINT = 1;
  private static final int TYPE = 2;
  private static final int OPTIONS = 3;
  private static final int MAX_LINES = 1000;

  /** Ubuntu's installer writes {@code /dev/disk/by-uuid/X} for {@code UUID=X}. */
  private static final String LINK = "^/dev/disk/by-(uuid|label|partuuid|partlabel)/";

  private static final Pattern QUOTED_TAG = Pattern.compile("^(\\w+=)([\"'])(.*?)\\2");

  /** Octal escapes are those of fstab, hexadecimal ones those of udev's links. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:([0-3][0-7]{2})|x(\\p{XDigit}{2}))");

  private static final String SUBVOLUME = "subvol=";

  /** File system types that store nothing, so that no version is expected to contain them. */
  private static final Set<String> VIRTUAL =
      Set.of(
          ("binfmt_misc bpf cgroup cgroup2 configfs debugfs devpts devtmpfs efivarfs fusectl"
                  + " hugetlbfs ignore mqueue nfsd proc pstore ramfs rpc_pipefs securityfs"
                  + " selinuxfs swap sysfs tmpfs tracefs usbfs xenfs")
              .split(" "));

  private Fstab() {}

  /** An entry: a device path or a tag like {@code UUID=X}, and a directory without final slash. */
  public record Line(String device, String directory, String type, List<String> options) {

    /** Whether it is mounted at boot, or on first access. */
    public boolean isAutomatic() {
      return !options.contains("noauto") || options.contains("x-systemd.automount");
    }

    /** Whether the device is a directory or file that is mounted at a second path. */
    public boolean isBind() {
      return options.contains("bind") || isRecursiveBind();
    }

    /** Whether the mounts below the source are bound too. */
    public boolean isRecursiveBind() {
      return options.contains("rbind");
    }

    /** Whether its files exist only while the guest runs. */
    public boolean isVirtual() {
      return isBind() ? device.matches("/(dev|proc|run|sys)(/.*)?") : VIRTUAL.contains(type);
    }

    /** The absolute path of the btrfs subvolume; null for none. */
    public @Nullable String subvolume() {
      for (String option : options) {
        if (option.startsWith(SUBVOLUME)) {
          String path = option.substring(SUBVOLUME.length());
          return path.startsWith("/") ? path : "/" + path;
        }
      }
      return null;
    }

    /** The tag that identifies the device, such as {@code UUID}; "" for a path. */
    private String tag() {
      return device.substring(0, Math.max(0, device.indexOf('='))).toUpperCase(Locale.ROOT);
    }

    private String value() {
      return device.substring(device.indexOf('=') + 1);
    }

    /**
     * Whether the device refers to a given place. Partition device paths never match, because they
     * depend on the machine.
     *
     * @param name the place's name; {@code group/volume} for a volume
     * @param uuid the partition's UUID
     */
    public boolean isOn(
        String name,
        @Nullable String uuid,
        @Nullable String label,
        @Nullable String fileSystemUuid,
        @Nullable String fileSystemLabel) {
      String mapped = name.replace("-", "--").replace('/', '-');
      return switch (tag()) {
        case "UUID" -> value().equalsIgnoreCase(fileSystemUuid);
        case "LABEL" -> value().equals(fileSystemLabel);
        case "PARTUUID" -> value().equalsIgnoreCase(uuid);
        case "PARTLABEL" -> value().equals(label);
        case "" ->
            device.equals("/dev/" + name)
                || (name.startsWith("md/") && device.equals("/dev/" + name.replace("/", "")))
                || (uuid != null && device.equals("/dev/disk/by-id/md-uuid-" + uuid))
                || device.equals("/dev/mapper/" + mapped)
                || device.equals("/dev/disk/by-id/dm-name-" + mapped)
                || (uuid != null
                    && device.startsWith("/dev/disk/by-id/dm-uuid-LVM-")
                    && device.endsWith(uuid.replace("-", "")));
        default -> false;
      };
    }
  }

  /** All lines that mount something in a directory, in their order. */
  public static List<Line> read(String text) {
    return text.lines()
        .map(line -> unquote(line.strip()).split("\\s+", -1))
        .filter(fields -> fields.length > TYPE && !fields[SPEC].startsWith("#"))
        .filter(fields -> fields[MOUNT_POINT].startsWith("/"))
        .limit(MAX_LINES)
        .map(fields ->
            new Line(
                device(fields[SPEC]),
                unescape(fields[MOUNT_POINT]).replaceAll("/+", "/").replaceFirst("(?<=.)/$", ""),
                fields[TYPE],
                fields.length > OPTIONS
                    ? List.of(unescape(fields[OPTIONS]).replace("\"", "").split(",", -1))
                    : List.of()))
        .toList();
  }

  /** The entry with these fields, of which the type and options may be empty; none if invalid. */
  static List<Line> entry(String device, String directory, String type, String options) {
    return device.isEmpty() || !directory.matches("/.+")
        ? List.of()
        : read(
            Stream.of(device, directory, type.isEmpty() ? "auto" : type, options)
                .map(field -> field.replace(" ", "\\040"))
                .collect(Collectors.joining(" ")));
  }

  /** A device in the form of {@link Line#device}. */
  static String device(String field) {
    return unescape(field).replaceFirst(LINK, "$1=");
  }

  /** The device of the entry for {@code /}; empty if there is none. */
  static String rootDevice(List<Line> lines) {
    return lines.stream()
        .filter(line -> line.directory.equals("/"))
        .map(Line::device)
        .findFirst()
        .orElse("");
  }

  /** Turns {@code LABEL="a b"} at the start of a line into one field without quotes. */
  private static String unquote(String line) {
    return QUOTED_TAG
        .matcher(line)
        .replaceFirst(
            tag -> Matcher.quoteReplacement(tag.group(1) + tag.group(3).replace(" ", "\\040")));
  }

  private static String unescape(String field) {
    String bytes = new String(field.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    String plain =
        ESCAPE
            .matcher(bytes)
            .replaceAll(escape -> {
              String octal = escape.group(1);
              int value =
                  octal != null
                      ? Integer.parseInt(octal, 8)
                      : Integer.parseInt(escape.group(2), 16);
              return Matcher.quoteReplacement(Character.toString(value));
            });
    return new String(plain.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  /** Maps mount points to subvolume paths, skipping entries that name another UUID. */
  static Map<String, String> subvolumes(String text, @Nullable String uuid) {
    Map<String, String> mounts = new HashMap<>();
    for (Line line : read(text)) {
      String subvolume = line.subvolume();
      boolean isOther =
          uuid != null && line.tag().equals("UUID") && !line.value().equalsIgnoreCase(uuid);
      if (line.type().equals("btrfs") && subvolume != null && !isOther) {
        mounts.put(line.directory(), subvolume);
      }
    }
    return mounts;
  }
}
