package io.intarsia.server.page;

import io.intarsia.bytes.SizeText;
import io.intarsia.formats.filesystem.FileType;

/** What a page says of a file beside its name. */
public record FoundFile(FileType type, long bytes) {
  public boolean isFile() {
    return type == FileType.FILE;
  }

  /** For people: nothing for what has no size. */
  public String size() {
    return isFile() ? SizeText.of(bytes) : "";
  }
}
