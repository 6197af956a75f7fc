package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the drives in {@code <qemu:commandline>}, which libvirt passes on without reading it. */
final class QemuArguments {
  /** Options whose value is just a file. */
  private static final String FILE_OPTIONS = "hd[a-d]|sd|mtdblock|pflash";

  private static final String EXTERNAL_DEVICES = "vhost-(user-blk|user-scsi|scsi).*";

  /**
   * @param name its ID, or else the name of its file
   * @param source its file or address; may be empty
   * @param isDisk false for a CD, for firmware, and for a layer below another drive
   */
  record Drive(String name, String source, boolean isDisk) {}

  private record Option(String name, Map<String, String> values) {
    String get(String... keys) {
      return Stream.of(keys)
          .map(key -> values.getOrDefault(key, ""))
          .filter(value -> !value.isEmpty())
          .findFirst()
          .orElse("");
    }
  }

  private QemuArguments() {}

  static List<Drive> drives(Xml domain) {
    List<Option> options = options(domain);
    List<Drive> drives = new ArrayList<>();
    for (Option each : options) {
      String id = each.get("id", "node-name");
      String source = each.get("file.filename", "filename", "file");
      if (each.name.matches("drive|blockdev|cdrom|fd[ab]|" + FILE_OPTIONS)) {
        String name = id.isEmpty() ? source.replaceFirst(".*/", "") : id;
        boolean isDisk = holdsData(each) && options.stream().noneMatch(it -> absorbs(it, id));
        drives.add(new Drive(name.isEmpty() ? each.name : name, source, isDisk));
      } else if (each.name.equals("device") && each.get("driver").matches(EXTERNAL_DEVICES)) {
        drives.add(new Drive(each.get("id", "chardev", "driver"), "", true));
      }
    }
    return drives;
  }

  private static boolean holdsData(Option drive) {
    boolean isFlash = drive.name.equals("pflash") || drive.get("if").equals("pflash");
    return !drive.name.matches("cdrom|fd[ab]")
        && !drive.get("media").equals("cdrom")
        && !drive.get("if").equals("floppy")
        && !(isFlash && drive.get("readonly", "read-only").matches("on|yes|true"))
        && !drive.get("file.driver", "driver", "file").startsWith("null-")
        && drive.values.keySet().stream().anyMatch(key -> key.matches("driver|file.*"));
  }

  /** Whether an option makes a drive a CD, or a layer of another drive. */
  private static boolean absorbs(Option user, String id) {
    if (id.isEmpty()) {
      return false;
    }
    return user.name.equals("device")
        ? user.get("driver").matches(".*-cd|floppy") && user.get("drive").equals(id)
        : !user.get("id", "node-name").equals(id)
            && Stream.of("file", "backing", "data-file").map(user::get).anyMatch(id::equals);
  }

  private static List<Option> options(Xml domain) {
    List<String> words =
        domain.all("qemu:commandline/qemu:arg").stream().map(each -> each.get("value")).toList();
    List<Option> options = new ArrayList<>();
    for (int i = 0; i + 1 < words.size(); i++) {
      if (words.get(i).startsWith("-")) {
        String name = words.get(i).replaceFirst("--?", "");
        String value = words.get(i + 1);
        boolean hasList = name.matches("drive|blockdev|device");
        options.add(new Option(name, hasList ? values(value) : Map.of("file", value)));
      }
    }
    return options;
  }

  /** Parses JSON, or a list of {@code KEY=VALUE} in which a double comma stands for a comma. */
  private static Map<String, String> values(String text) {
    Map<String, String> values = new HashMap<>();
    if (text.startsWith("{")) {
      try {
        flatten("", Json.parse(text), values);
      } catch (IOException e) {
        values.put("file", ""); // QEMU accepts more than JSON, so this may still be a disk
      }
      return values;
    }
    for (String item : text.replace(",,", "\0").split(",", -1)) {
      String[] pair = item.replace('\0', ',').split("=", 2);
      if (pair.length == 2) {
        values.put(pair[0], pair[1]);
      } else if (values.isEmpty()) {
        values.put("driver", pair[0]);
      } else {
        values.put(pair[0], "on");
      }
    }
    return values;
  }

  private static void flatten(String key, JsonNode value, Map<String, String> values) {
    if (value.isObject()) {
      value.forEachEntry(
          (name, child) -> flatten(key.isEmpty() ? name : key + "." + name, child, values));
    } else {
      values.put(key, value.asString(""));
    }
  }
}
