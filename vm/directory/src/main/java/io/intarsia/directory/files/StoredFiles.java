package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.directory.names.StoredContent;
import java.io.IOException;

/** Opens the contents that are in the store. */
@FunctionalInterface
public interface StoredFiles {
  /** Fails unless the store has exactly this content. */
  ByteSource open(StoredContent content) throws IOException;
}
