package io.intarsia.backup.libvirt;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** A mutable element of a libvirt XML document. Not thread-safe. */
public final class Xml {
  private final Element element;

  private Xml(Element element) {
    this.element = element;
  }

  public static Xml create(String name) {
    Document document = builder().newDocument();
    return new Xml((Element) document.appendChild(document.createElement(name)));
  }

  /**
   * The root of a document. It may name no other files.
   *
   * @throws LibraryException when the text is not valid XML
   */
  public static Xml parse(String text) throws IOException {
    try {
      return new Xml(builder().parse(new InputSource(new StringReader(text))).getDocumentElement());
    } catch (SAXException e) {
      throw new LibraryException("the VM's definition is not valid XML: " + e.getMessage(), e);
    }
  }

  /** Initializes the JDK's parser and serializer, which are slow on first use. */
  public static void warmUp() {
    try {
      parse(create("domain").toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static DocumentBuilder builder() {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      factory.setAttribute("jdk.xml.maxElementDepth", "100");
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler());
      return builder;
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException("the JDK's XML parser lacks a required feature", e);
    }
  }

  public String name() {
    return element.getTagName();
  }

  public List<Xml> children() {
    List<Xml> found = new ArrayList<>();
    for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element child) {
        found.add(new Xml(child));
      }
    }
    return found;
  }

  /** The elements at a path such as {@code devices/disk}, in their order. */
  public List<Xml> all(String path) {
    List<Xml> found = List.of(this);
    for (String name : path.split("/", -1)) {
      found =
          found.stream()
              .flatMap(each -> each.children().stream())
              .filter(each -> each.name().equals(name))
              .toList();
    }
    return found;
  }

  public @Nullable Xml first(String path) {
    return all(path).stream().findFirst().orElse(null);
  }

  /** An attribute; empty if it is missing. */
  public String get(String attribute) {
    return element.getAttribute(attribute);
  }

  /** An attribute of the first element at a path; empty if either is missing. */
  public String get(String path, String attribute) {
    Xml found = first(path);
    return found == null ? "" : found.get(attribute);
  }

  /** The text of the first element at a path; empty if there is none. */
  public String text(String path) {
    Xml found = first(path);
    return found == null ? "" : found.element.getTextContent();
  }

  public Xml set(String attribute, String value) {
    element.setAttribute(attribute, value);
    return this;
  }

  public Xml unset(String... attributes) {
    List.of(attributes).forEach(element::removeAttribute);
    return this;
  }

  /** All attributes by name, including namespace declarations. */
  public Map<String, String> attributes() {
    Map<String, String> found = new TreeMap<>();
    NamedNodeMap all = element.getAttributes();
    for (int i = 0; i < all.getLength(); i++) {
      found.put(all.item(i).getNodeName(), all.item(i).getNodeValue());
    }
    return found;
  }

  /** This element and all its descendants. */
  public Stream<Xml> tree() {
    return Stream.concat(Stream.of(this), children().stream().flatMap(Xml::tree));
  }

  public String content() {
    return element.getTextContent();
  }

  public Xml setText(String text) {
    element.setTextContent(text);
    return this;
  }

  /** Adds an element below this one, and returns it. */
  public Xml add(String name) {
    return new Xml((Element) element.appendChild(element.getOwnerDocument().createElement(name)));
  }

  /** Adds a copy of an element of any document below this one, and returns it. */
  public Xml add(Xml other) {
    Node copy = element.getOwnerDocument().importNode(other.element, true);
    return new Xml((Element) element.appendChild(copy));
  }

  public void remove() {
    element.getParentNode().removeChild(element);
  }

  @Override
  public String toString() {
    try {
      Transformer writer = TransformerFactory.newDefaultInstance().newTransformer();
      writer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
      StringWriter text = new StringWriter();
      writer.transform(new DOMSource(element), new StreamResult(text));
      return text.toString();
    } catch (TransformerException e) {
      throw new IllegalStateException("cannot serialize an XML element", e);
    }
  }
}
