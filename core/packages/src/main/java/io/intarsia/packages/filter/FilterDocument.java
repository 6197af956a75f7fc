package io.intarsia.packages.filter;

import io.intarsia.bytes.text.WrittenText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of an ignore file or a VEX document.
 *
 * @param name what to call it in messages
 */
public record FilterDocument(String name, String text) {
  private static final int MAX_VEX_MEBIBYTES = 32;

  public static List<FilterDocument> ignoreFiles(List<Path> files) throws IOException {
    return read(files, 1);
  }

  public static List<FilterDocument> vexFiles(List<Path> files) throws IOException {
    return read(files, MAX_VEX_MEBIBYTES);
  }

  private static List<FilterDocument> read(List<Path> files, int maxMebibytes) throws IOException {
    List<FilterDocument> documents = new ArrayList<>();
    for (Path file : files) {
      documents.add(new FilterDocument(file.toString(), WrittenText.read(file, maxMebibytes)));
    }
    return documents;
  }
}
