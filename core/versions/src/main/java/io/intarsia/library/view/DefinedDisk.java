package io.intarsia.library.view;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * A disk in a libvirt definition.
 *
 * @param settings the texts and attributes of its child elements, with keys such as {@code serial}
 *     and {@code boot.order}
 */
public record DefinedDisk(Map<String, String> settings) {
  private static final int VIRTIO_SERIAL_LENGTH = 20;

  /** Reads both {@code <disk target="vda"/>} and {@code <disk><target dev="vda"/></disk>}. */
  static List<DefinedDisk> parse(String document) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(document));
    List<DefinedDisk> disks = new ArrayList<>();
    while (xml.hasNext()) {
      if (xml.next() == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals("disk")) {
        DefinedDisk disk = read(xml);
        if (disk.get("disk.device").matches("|disk|lun") && !disk.target().isEmpty()) {
          disks.add(disk);
        }
      }
    }
    return disks;
  }

  private static DefinedDisk read(XMLStreamReader xml) throws XMLStreamException {
    Map<String, String> settings = new HashMap<>();
    String element = "";
    for (int depth = 0; !xml.isEndElement() || --depth > 0; xml.next()) {
      if (xml.isStartElement() && ++depth <= 2) {
        element = xml.getLocalName();
        for (int i = 0; i < xml.getAttributeCount(); i++) {
          settings.putIfAbsent(
              element + "." + xml.getAttributeLocalName(i), xml.getAttributeValue(i));
        }
      } else if (xml.isCharacters() && depth == 2) {
        settings.putIfAbsent(element, xml.getText().strip());
      }
    }
    return new DefinedDisk(settings);
  }

  public String target() {
    return settings.getOrDefault("disk.target", get("target.dev"));
  }

  /** A disk without a boot order comes last. */
  public int bootOrder() {
    String order = get("boot.order");
    return order.matches("\\d{1,9}") ? Integer.parseInt(order) : Integer.MAX_VALUE;
  }

  /** Whether udev gives it this link in {@code /dev/disk}, such as {@code by-id/virtio-data}. */
  public boolean hasLink(String link) {
    String serial = get("serial").replace(' ', '_');
    String wwn = get("wwn").replace("0x", "").toLowerCase(Locale.ROOT);
    String drive =
        "_drive-scsi%s-%s-%s-%s"
            .formatted(
                get("address.controller"),
                get("address.bus"),
                get("address.target"),
                get("address.unit"));
    // The guest numbers the other PCI buses itself.
    String pci =
        "pci-0000:00:%s.%s"
            .formatted(get("address.slot"), get("address.function"))
            .replace("0x", "");
    return link.equals(
            "by-id/virtio-" + serial.substring(0, Math.min(serial.length(), VIRTIO_SERIAL_LENGTH)))
        || (!serial.isEmpty() && link.endsWith("_" + serial))
        || (!wwn.isEmpty() && link.endsWith(wwn))
        || (get("target.bus").equals("scsi") && link.endsWith(drive))
        || (get("address.bus").equals("0x00") && link.endsWith(pci));
  }

  private String get(String key) {
    return settings.getOrDefault(key, "");
  }
}
