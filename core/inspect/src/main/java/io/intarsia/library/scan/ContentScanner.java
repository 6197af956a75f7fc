package io.intarsia.library.scan;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Scans files. Its findings must not depend on file names. */
public interface ContentScanner {
  /** Identifies the scanner. Results are cached separately for each name. */
  String name();

  /**
   * Identifies the rule set, such as the date of the signatures. Results from earlier rule sets are
   * not reused. If it is empty, the rules may have changed at any time, so every file is scanned.
   */
  String rules();

  /**
   * Scans a batch of files.
   *
   * @return a description of the finding for each file that has one
   */
  Map<Path, String> scan(List<Path> files) throws IOException;

  /** Whether a result of {@link #scan} means that the file could not be scanned. */
  default boolean isFailure(String finding) {
    return false;
  }
}
