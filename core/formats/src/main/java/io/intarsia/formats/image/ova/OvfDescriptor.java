package io.intarsia.formats.image.ova;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.FileReferences;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.ErrorHandler;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;

/**
 * The disks that an OVF descriptor lists, in its order: {@code Disk} elements, which name {@code
 * File} elements of the references. Elements are taken by their local names, since the namespace
 * has the version in it.
 *
 * @param otherFiles the names of the listed files that are not disks
 */
record OvfDescriptor(List<Disk> disks, List<String> otherFiles) {
  private static final int MAX_DISKS = 256;
  private static final long MAX_BYTES = 1L << 55;

  /** DSP0004, programmatic units: {@code byte * 2^30}, without the spaces. */
  private static final Pattern UNITS =
      Pattern.compile("bytes?((?:\\*\\d{1,18}(?:\\^\\d{1,2})?){0,4})");

  /** The units of OVF 0.9, such as {@code GigaBytes}; powers of 1024. */
  private static final Pattern OLD_UNITS =
      Pattern.compile("([kmgt])(?:i?b|(?:ilo|ega|iga|era)bytes?)");

  /** A disk in a file, possibly in numbered chunks, or else {@code bytes} of zeros. */
  record Disk(@Nullable String file, long bytes, boolean isChunked) {}

  static OvfDescriptor parse(String where, byte[] xml) throws IOException {
    Document document = document(where, xml);
    Map<String, Element> files = new HashMap<>();
    for (Element file : elements(document, "File")) {
      files.put(attribute(file, "id"), file);
    }
    List<Disk> disks = new ArrayList<>();
    for (Element disk : elements(document, "Disk")) {
      disks.add(disk(where, disk, files));
    }
    if (disks.isEmpty() || disks.size() > MAX_DISKS) {
      throw new UnsupportedException(
          where,
          "the appliance has " + disks.size() + " disks; 1 to " + MAX_DISKS + " are supported");
    }
    List<String> others =
        files.values().stream()
            .map(file -> attribute(file, "href"))
            .filter(name -> disks.stream().noneMatch(disk -> name.equals(disk.file())))
            .limit(MAX_DISKS)
            .toList();
    return new OvfDescriptor(disks, others);
  }

  /** The most likely file names of the disks. */
  List<String> fileNames() {
    List<String> names = new ArrayList<>();
    for (Disk disk : disks) {
      if (disk.file != null) {
        names.add(FileReferences.spellings(disk.file).getLast());
      }
    }
    return names;
  }

  private static Disk disk(String where, Element disk, Map<String, Element> files)
      throws IOException {
    String id = attribute(disk, "diskId");
    if (!attribute(disk, "parentRef").isEmpty()) {
      throw new UnsupportedException(
          where, "the disk " + id + " has a parent disk, which is not supported");
    }
    String reference = attribute(disk, "fileRef");
    if (reference.isEmpty()) {
      return new Disk(null, capacity(where, disk), false);
    }
    Element file = files.get(reference);
    String name = file == null ? "" : attribute(file, "href");
    if (file == null || name.isEmpty()) {
      throw new MalformedException(
          where, "the disk " + id + " refers to a file that the OVF descriptor does not list");
    }
    return new Disk(name, 0, !attribute(file, "chunkSize").isEmpty());
  }

  private static long capacity(String where, Element disk) throws IOException {
    String capacity = attribute(disk, "capacity");
    if (capacity.startsWith("$")) {
      throw new UnsupportedException(
          where, "variable disk capacities are not supported: " + capacity);
    }
    String stated = attribute(disk, "capacityAllocationUnits").strip();
    BigInteger unit = unit(stated.toLowerCase(Locale.ROOT).replaceAll("\\s", ""));
    if (unit.signum() == 0 || !capacity.matches("\\d{1,18}")) {
      throw new MalformedException(
          where, "unsupported disk capacity: " + capacity + " (unit '" + stated + "')");
    }
    BigInteger bytes = new BigInteger(capacity).multiply(unit);
    if (bytes.bitLength() > Long.SIZE - 1 || bytes.longValue() > MAX_BYTES) {
      throw new MalformedException(where, "unsupported disk capacity: " + bytes + " bytes");
    }
    return bytes.longValue();
  }

  /** Bytes of a unit; 0 when it is not known. */
  private static BigInteger unit(String stated) {
    Matcher old = OLD_UNITS.matcher(stated);
    if (old.matches()) {
      return BigInteger.ONE.shiftLeft(10 * ("kmgt".indexOf(old.group(1)) + 1));
    }
    Matcher units = UNITS.matcher(stated.isEmpty() ? "byte" : stated);
    if (!units.matches()) {
      return BigInteger.ZERO;
    }
    BigInteger product = BigInteger.ONE;
    for (String factor : units.group(1).split("\\*", -1)) {
      String[] power = factor.split("\\^", 2);
      if (!factor.isEmpty()) {
        int exponent = power.length == 1 ? 1 : Integer.parseInt(power[1]);
        product = product.multiply(new BigInteger(power[0]).pow(exponent));
      }
    }
    return product;
  }

  private static List<Element> elements(Document document, String name) {
    NodeList nodes = document.getElementsByTagNameNS("*", name);
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < nodes.getLength(); i++) {
      elements.add((Element) nodes.item(i));
    }
    return elements;
  }

  /** An attribute with the namespace of its element, or without one; empty when there is none. */
  private static String attribute(Element element, String name) {
    String value = element.getAttributeNS(element.getNamespaceURI(), name);
    return value.isEmpty() ? element.getAttribute(name) : value;
  }

  private static Document document(String where, byte[] xml) throws IOException {
    Document document;
    try {
      DocumentBuilder builder = factory().newDocumentBuilder();
      builder.setErrorHandler(new Strict());
      document = builder.parse(new ByteArrayInputStream(xml));
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    } catch (SAXException | IOException | RuntimeException e) {
      throw new MalformedException(
          where,
          "the OVF descriptor is damaged, or not in the encoding that it declares: "
              + e.getMessage(),
          e);
    }
    if (!"Envelope".equals(document.getDocumentElement().getLocalName())) {
      throw new MalformedException(where, "the root element of the OVF descriptor is not Envelope");
    }
    return document;
  }

  private static DocumentBuilderFactory factory() throws ParserConfigurationException {
    DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
    factory.setNamespaceAware(true);
    factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
    factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
    factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
    factory.setXIncludeAware(false);
    factory.setExpandEntityReferences(false);
    return factory;
  }

  /** Throws instead of printing to standard error. */
  private static final class Strict implements ErrorHandler {
    @Override
    public void warning(SAXParseException e) {}

    @Override
    public void error(SAXParseException e) throws SAXException {
      throw e;
    }

    @Override
    public void fatalError(SAXParseException e) throws SAXException {
      throw e;
    }
  }
}
