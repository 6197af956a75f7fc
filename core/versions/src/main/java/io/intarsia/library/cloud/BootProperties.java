package io.intarsia.library.cloud;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Passes the properties by which Nova places and starts a VM from a base to a derived image. */
final class BootProperties {
  /** The secret and the VMDK type belong to one file. */
  private static final Pattern NAMES =
      Pattern.compile(
          "hw_(?!ephemeral_encryption_secret_uuid$|disk_type$).+|trait:.+|min_(ram|disk)"
              + "|os_(type|distro|version|admin_user|command_line|secure_boot|require_quiesce|shutdown_timeout)"
              + "|img_(config_drive|hv_type|hv_requested_version|hide_hypervisor_id|root_device_name)"
              + "|architecture|vm_mode|hypervisor_(type|version_requires)|root_device_name"
              + "|kernel_id|ramdisk_id|vmware_(adaptertype|ostype)");

  /** What an image has unless these properties are set. */
  private static final Map<String, Object> UNSET = Map.of("min_ram", 0L, "min_disk", 0L);

  /** Nova cuts longer values. With the next limit, this keeps a record within its file's size. */
  private static final int MAX_VALUE_CHARS = 255;

  private static final int MAX_PROPERTIES = 128;

  private BootProperties() {}

  /**
   * A three-way merge: the image follows its base, except in the properties that it has set or
   * removed itself.
   */
  static GlanceImage following(GlanceImage image, GlanceImage base) {
    Map<String, Object> wanted = of(base);
    Set<String> names = new TreeSet<>(wanted.keySet());
    names.addAll(image.inherited().keySet());
    Map<String, @Nullable Object> all = new LinkedHashMap<>(image.properties());
    for (String name : names) {
      if (Objects.equals(all.get(name), image.inherited().getOrDefault(name, UNSET.get(name)))) {
        all.compute(name, (_, _) -> wanted.getOrDefault(name, UNSET.get(name)));
      }
    }
    return image.withProperties(all).withInherited(wanted);
  }

  /** Records which properties an upload has from its base, as Nova copies them to a snapshot. */
  static GlanceImage copiedFrom(GlanceImage upload, GlanceImage base) {
    Map<String, Object> copied = new HashMap<>(of(base));
    copied.entrySet().retainAll(of(upload).entrySet());
    return upload.withInherited(copied);
  }

  private static Map<String, Object> of(GlanceImage image) {
    Map<String, Object> found = new TreeMap<>();
    image
        .properties()
        .forEach((name, value) -> {
          if (value != null
              && NAMES.matcher(name).matches()
              && value.toString().length() <= MAX_VALUE_CHARS
              && found.size() < MAX_PROPERTIES) {
            found.put(name, value);
          }
        });
    return found;
  }
}
