package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;

/** Opens what is in the library. */
@FunctionalInterface
public interface StoredFiles {
  /**
   * @param version of the directory's image
   */
  ByteSource open(int version) throws IOException;
}
