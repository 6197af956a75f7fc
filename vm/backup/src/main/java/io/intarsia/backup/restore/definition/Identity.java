package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The name and UUID of a restored VM.
 *
 * @param besideOriginal whether a VM with the stored name or UUID exists
 * @param original the UUID of the VM of which this is a copy; null if it continues that VM
 */
public record Identity(
    String name, String uuid, boolean besideOriginal, @Nullable String original) {
  private static final String COPY = "metadata/intarsia-copy:of";

  /**
   * The stored name and UUID if they are free, otherwise new ones.
   *
   * @param domain the definition to be used; the user may have changed its name or UUID
   * @param chosen the name given with {@code --name}, or null
   * @param isElsewhere whether the original may exist on another host, so that its UUID is taken
   */
  public static Identity of(
      Xml stored, Xml domain, Host host, @Nullable String chosen, boolean isElsewhere)
      throws LibraryException {
    String name = stored.text("name");
    String uuid = stored.text("uuid").toLowerCase(Locale.ROOT);
    String given =
        domain.first("uuid") == null ? uuid : domain.text("uuid").toLowerCase(Locale.ROOT);
    if (!domain.name().equals("domain")
        || domain.text("name").isBlank()
        || !given.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
      throw new LibraryException(
          "invalid VM definition: expected a <domain> with a name and a valid UUID");
    }
    String wanted =
        chosen == null && !domain.text("name").equals(name) ? domain.text("name") : chosen;
    if (wanted != null && host.names().contains(wanted)) {
      throw new LibraryException(
          "a VM named '" + wanted + "' already exists; specify a different name with --name");
    }
    boolean beside = host.names().contains(name) || host.uuids().contains(uuid);
    String free = beside ? name + "-restored" : name;
    for (int n = 2; host.names().contains(free); n++) {
      free = name + "-restored-" + n;
    }
    boolean isTaken =
        host.uuids().contains(given) || ((beside || isElsewhere) && given.equals(uuid));
    return new Identity(
        wanted == null ? free : wanted,
        isTaken ? UUID.randomUUID().toString() : given,
        beside,
        beside || isElsewhere ? uuid : null);
  }

  /** The UUID of the VM from whose backup a definition's VM was copied; empty if there is none. */
  public static String originalOf(Xml domain) {
    return domain.get(COPY, "uuid");
  }

  void writeInto(Xml domain) throws IOException {
    domain.unset("id");
    domain.all("name").forEach(each -> each.setText(name));
    if (domain.first("uuid") == null) {
      domain.add("uuid");
    }
    domain.all("uuid").forEach(each -> each.setText(uuid));
    // A new generation ID tells the guest that its disks were rolled back.
    domain.all("genid").forEach(each -> each.setText(UUID.randomUUID().toString()));
    if (original != null) {
      domain.all(COPY).forEach(Xml::remove);
      Objects.requireNonNullElseGet(domain.first("metadata"), () -> domain.add("metadata"))
          .add(Xml.parse("<intarsia-copy:of xmlns:intarsia-copy='urn:intarsia:copy:1'/>"))
          .set("uuid", original);
      domain.all("hwuuid").forEach(Xml::remove);
      domain.all("sysinfo/system/entry").stream()
          .filter(entry -> entry.get("name").equals("uuid"))
          .forEach(entry -> entry.setText(uuid));
    }
  }
}
