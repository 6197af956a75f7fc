package io.intarsia.server.page;

import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.MultiPart;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/**
 * A multipart form whose last field is a file. The file is streamed; its length follows from the
 * request's, because only the closing boundary comes after it.
 */
final class FileForm {
  private static final int MAX_LINE_BYTES = 1 << 14;
  private static final int MAX_LINES = 200;

  private final InputStream in;
  private final String boundary;
  private final Map<String, String> fields = new HashMap<>();
  private long left;
  private int lines;

  private FileForm(InputStream in, String boundary, long length) {
    this.in = in;
    this.boundary = "--" + boundary;
    this.left = length;
  }

  /**
   * Reads a form up to its file.
   *
   * @throws MalformedMessageException if there is no file, or it is not the last field
   */
  static FileForm open(Request request) throws IOException {
    String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
    String boundary = type == null ? null : MultiPart.extractBoundary(type);
    if (boundary == null || request.getLength() < 0) {
      throw new MalformedMessageException("the request is not a multipart form");
    }
    return open(Content.Source.asInputStream(request), boundary, request.getLength());
  }

  /**
   * Reads a form from a stream.
   *
   * @param length the length of the whole form
   */
  static FileForm open(InputStream body, String boundary, long length) throws IOException {
    FileForm form = new FileForm(new BufferedInputStream(body), boundary, length);
    form.requireLine(form.boundary);
    while (!form.readField()) {
      // until the file
    }
    form.left -= form.end().length();
    if (form.left < 0) {
      throw new MalformedMessageException("the form has no file");
    }
    return form;
  }

  /** The closing boundary. */
  private String end() {
    return "\r\n" + boundary + "--\r\n";
  }

  /** Reads a field and returns whether it is the file, of which only the headers are read. */
  private boolean readField() throws IOException {
    String name = "";
    boolean isFile = false;
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      if (line.regionMatches(true, 0, "Content-Disposition:", 0, 20)) {
        name = parameter(line, "name");
        isFile = line.contains("; filename=");
      }
    }
    if (isFile) {
      return true;
    }
    StringBuilder value = new StringBuilder();
    for (String line = readLine(); !line.equals(boundary); line = readLine()) {
      value.append(value.isEmpty() ? "" : "\n").append(line);
    }
    fields.put(name, value.toString().strip());
    return false;
  }

  private static String parameter(String line, String key) {
    int start = line.indexOf("; " + key + "=\"");
    int from = start + key.length() + 4;
    int end = start < 0 ? -1 : line.indexOf('"', from);
    return end < 0 ? "" : line.substring(from, end);
  }

  private void requireLine(String expected) throws IOException {
    if (!readLine().equals(expected)) {
      throw new MalformedMessageException("the form data is malformed");
    }
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.size() >= MAX_LINE_BYTES || lines >= MAX_LINES) {
        throw new MalformedMessageException("the form is malformed or does not end with a file");
      }
      line.write(next);
    }
    lines++;
    left -= line.size() + 1;
    String text = line.toString(StandardCharsets.UTF_8);
    return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
  }

  /** The fields before the file. */
  Map<String, String> fields() {
    return fields;
  }

  /** The file's length in bytes. */
  long length() {
    return left;
  }

  /** The file's content. Reading it to the end also consumes the end of the form. */
  InputStream file() {
    return new FilePart(in, left, end());
  }
}
