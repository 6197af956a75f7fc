package io.intarsia.backup.restore;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The disks of a backup that QEMU had encrypted. The store holds them without that encryption.
 *
 * @param secrets the element that names the libvirt secret of each, by target
 */
record EncryptedDisks(Map<String, Xml> secrets) {
  static final String REMEDY = "add --decrypted to restore it without encryption";

  /**
   * @param domain the definition to be used, which may name other secrets than the stored one
   */
  static EncryptedDisks of(StoredMachine machine, Xml domain) throws IOException {
    List<String> stored = machine.disks().stream().map(StoredMachine.Disk::target).toList();
    Map<String, Xml> secrets = new TreeMap<>();
    for (Xml definition : List.of(Xml.parse(machine.definition()), domain)) {
      for (Xml disk : definition.all("devices/disk")) {
        String target = disk.get("target", "dev");
        disk.tree()
            .filter(each -> each.name().equals("encryption") && stored.contains(target))
            .findFirst()
            .ifPresent(encryption -> secrets.put(target, secret(encryption)));
      }
    }
    return new EncryptedDisks(secrets);
  }

  private static Xml secret(Xml encryption) {
    String key = encryption.get("secret", "uuid").isEmpty() ? "usage" : "uuid";
    return Xml.create("secret").set("type", "passphrase").set(key, encryption.get("secret", key));
  }

  boolean isEmpty() {
    return secrets.isEmpty();
  }

  /** Returns the {@code encryption} element for each new file, or fails if one would be plain. */
  Map<String, Xml> require(Virsh virsh, RestoreRequest.Disks kind) throws IOException {
    Map<String, Xml> elements = new TreeMap<>();
    for (Map.Entry<String, Xml> each : secrets.entrySet()) {
      String name = each.getValue().get("uuid") + each.getValue().get("usage");
      if (!isDefined(virsh, name)) {
        throw refusal(
            each.getKey(),
            "this host lacks its libvirt secret %s; define that with 'virsh secret-define' and 'virsh secret-set-value'"
                .formatted(name));
      }
      if (!(kind instanceof RestoreRequest.Copies)) {
        throw refusal(each.getKey(), "a live image cannot be; use --copy DIR");
      }
      Xml encryption = Xml.create("encryption").set("format", "luks");
      encryption.add(each.getValue());
      elements.put(each.getKey(), encryption);
    }
    return elements;
  }

  /** Each line has a UUID, a type of usage, and a usage. */
  private static boolean isDefined(Virsh virsh, String name) throws IOException {
    return virsh.lines("secret-list").stream()
        .map(line -> line.strip().split("\\s+", 3))
        .anyMatch(row -> row[0].equalsIgnoreCase(name) || (row.length == 3 && row[2].equals(name)));
  }

  private static LibraryException refusal(String target, String reason) {
    return new LibraryException(
        "nothing was restored, because the disk %s was encrypted, and %s, or %s"
            .formatted(target, reason, REMEDY));
  }

  /** Records in a definition that the user has chosen to restore these disks in plain text. */
  void recordDecrypted(Xml domain) throws IOException {
    domain.all("metadata/intarsia-decrypted:disks").forEach(Xml::remove);
    Objects.requireNonNullElseGet(domain.first("metadata"), () -> domain.add("metadata"))
        .add(
            Xml.parse(
                "<intarsia-decrypted:disks xmlns:intarsia-decrypted='urn:intarsia:decrypted:1'/>"))
        .set("targets", String.join(" ", secrets.keySet()));
  }
}
