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
   * The stored ones where they are free, else new ones.
   *
   * @param wanted the name that the user chose, or null
   */
  public static Identity of(Xml domain, Host host, @Nullable String wanted)
      throws LibraryException {
    String name = domain.text("name");
    String uuid = domain.text("uuid").toLowerCase(Locale.ROOT);
    if (!domain.name().equals("domain")
        || name.isBlank()
        || !uuid.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
      throw new LibraryException("the stored definition is none of a VM with a name and a UUID");
    }
    if (wanted != null && host.names().contains(wanted)) {
      throw new LibraryException("a VM '" + wanted + "' exists already: choose another --name");
    }
    boolean beside = host.names().contains(name) || host.uuids().contains(uuid);
    String free = beside ? name + "-restored" : name;
    for (int n = 2; host.names().contains(free); n++) {
      free = name + "-restored-" + n;
    }
    return new Identity(
        wanted == null ? free : wanted, beside ? UUID.randomUUID().toString() : uuid, beside);
  }

  void writeInto(Xml domain) {
    domain.unset("id");
    domain.all("name").forEach(each -> each.setText(name));
    domain.all("uuid").forEach(each -> each.setText(uuid));
    // A new generation tells the guest that its disks went back in time.
    domain.all("genid").forEach(each -> each.setText(UUID.randomUUID().toString()));
    if (besideOriginal) {
      domain.all("hwuuid").forEach(Xml::remove);
      domain.all("sysinfo/system/entry").stream()
          .filter(entry -> entry.get("name").equals("uuid"))
          .forEach(entry -> entry.setText(uuid));
    }
  }
}
