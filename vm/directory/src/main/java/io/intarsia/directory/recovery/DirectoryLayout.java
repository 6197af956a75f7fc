package io.intarsia.directory.recovery;

import io.intarsia.store.StoreFile;
import java.nio.file.Path;

/** The paths of a live directory's files, as docs/internals/formats/directory.md specifies them. */
public record DirectoryLayout(Path store) {
  public Path root() {
    return store.resolve(StoreFile.LIVE_DIRECTORY.folder());
  }

  public Path database() {
    return root().resolve("names.db");
  }

  /** The spare copy of the hidden image's name. */
  public Path image() {
    return root().resolve("image");
  }

  public Path written() {
    return root().resolve("written");
  }

  public Path scratch() {
    return root().resolve("tmp");
  }

  /** The name of a file in reports. */
  public String relative(Path file) {
    return store.relativize(file).toString();
  }
}
