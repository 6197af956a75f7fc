package io.intarsia.formats.partition;

import java.io.IOException;
import java.util.List;

/** Reads the metadata of one kind of container, such as LVM, and maps its volumes. */
@FunctionalInterface
public interface VolumeManager {
  /**
   * Throws only on I/O errors; damage is reported in the result.
   *
   * @param members all of this manager's members in an image: partitions first, in disk order
   */
  Assembly read(List<Member> members) throws IOException;
}
