package io.intarsia.library.scan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Looks for something in files. What it finds must not depend on their names. */
public interface ContentScanner {
  /** What it does. Results of one scanner are never taken for those of another. */
  String name();

  /** By which rules, such as the date of its signatures. Results by former rules do not count. */
  String rules();

  /**
   * Looks at some files.
   *
   * @return what it found, for people, by file; nothing for the others
   */
  Map<Path, String> scan(List<Path> files) throws IOException;

  /** Whether what {@link #scan} says of a file means that the scanner could not look at it. */
  default boolean isFailure(String finding) {
    return false;
  }
}
