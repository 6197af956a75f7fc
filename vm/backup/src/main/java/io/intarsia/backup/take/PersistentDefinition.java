package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The domain XML that a backup stores: the persistent one, in which libvirt has not yet resolved
 * the CPU model or firmware for this host.
 */
final class PersistentDefinition {
  private PersistentDefinition() {}

  /**
   * Adds the stored disks that are only attached to the running VM.
   *
   * @param text the output of {@code dumpxml --inactive}
   */
  static String of(String text, List<VmDisk> stored) throws IOException {
    Xml definition = Xml.parse(text);

    boolean changed = false;
    for (VmDisk disk : stored) {
      List<Xml> defined = VmDisk.elements(definition);
      if (defined.stream().noneMatch(each -> target(each).equals(disk.target()))) {
        // The same disk may be configured under another name for the next start.
        defined.stream()
            .filter(each -> source(each).equals(source(disk.xml())))
            .forEach(Xml::remove);
        Xml copy = definition.all("devices").getFirst().add(disk.xml());
        List.of("alias", "address", "boot", "backingStore")
            .forEach(name -> copy.all(name).forEach(Xml::remove));
        changed = true;
      }
    }
    return changed ? definition.toString() : text;
  }

  private static String target(Xml disk) {
    return disk.get("target", "dev");
  }

  static Map<String, String> source(Xml disk) {
    Map<String, String> attributes = disk.all("source").getFirst().attributes();
    attributes.remove("index");
    return attributes;
  }
}
