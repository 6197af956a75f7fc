package io.intarsia.server.page;

import io.intarsia.bytes.text.SizeText;
import io.intarsia.formats.filesystem.FileType;

/** A file's type and size. */
public record FoundFile(FileType type, long bytes) {
  public boolean isFile() {
    return type == FileType.FILE;
  }

  /** The formatted size; empty for types that have none. */
  public String size() {
    return isFile() ? SizeText.of(bytes) : "";
  }
}
