package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;

/** Opens what is in the library. */
@FunctionalInterface
public interface StoredFiles {
  ByteSource open(int version) throws IOException;
}
