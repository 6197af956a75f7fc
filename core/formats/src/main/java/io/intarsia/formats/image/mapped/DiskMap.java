package io.intarsia.formats.image.mapped;

import java.io.IOException;

/** Says where the bytes of a disk are. For several threads at once. */
@FunctionalInterface
public interface DiskMap {

  /** The run at an offset inside the disk, truncated to a positive {@code limit}. */
  Mapping at(long offset, long limit) throws IOException;
}
