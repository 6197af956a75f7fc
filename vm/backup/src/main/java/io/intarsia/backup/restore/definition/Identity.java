package io.intarsia.backup.restore.definition;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The name and UUID of a restored VM.
 *
 * @param besideOriginal whether a VM with the stored name or UUID exists
 */
public record Identity(String name, String uuid, boolean besideOriginal) {

  /**
   * The stored name and UUID if they are free, otherwise new ones.
   *
   * @param domain the definition to be used; the user may have changed its name or UUID
   * @param chosen the name given with {@code --name}, or null
   */
  public static Identity of(Xml stored, Xml domain, Host host, @Nullable String chosen)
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
    boolean isTaken = host.uuids().contains(given) || (beside && given.equals(uuid));
    return new Identity(
        wanted == null ? free : wanted, isTaken ? UUID.randomUUID().toString() : given, beside);
  }

  void writeInto(Xml domain) {
    domain.unset("id");
    domain.all("name").forEach(each -> each.setText(name));
    if (domain.first("uuid") == null) {
      domain.add("uuid");
    }
    domain.all("uuid").forEach(each -> each.setText(uuid));
    // A new generation ID tells the guest that its disks were rolled back.
    domain.all("genid").forEach(each -> each.setText(UUID.randomUUID().toString()));
    if (besideOriginal) {
      domain.all("hwuuid").forEach(Xml::remove);
      domain.all("sysinfo/system/entry").stream()
          .filter(entry -> entry.get("name").equals("uuid"))
          .forEach(entry -> entry.setText(uuid));
    }
  }
}
