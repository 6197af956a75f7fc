package io.intarsia.library.scan;

import io.intarsia.library.search.SearchHit;
import java.io.IOException;

/** Takes files in which a scanner has found something. */
@FunctionalInterface
public interface ScanVisitor {
  void found(SearchHit file, String finding) throws IOException;

  /** Takes a file that could not be scanned. The next scan tries it again. */
  default void failed(SearchHit file, String reason) throws IOException {}
}
