package io.intarsia.formats.filesystem;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;

/** Recognises and opens one family of file systems. */
public interface FileSystemReader {

  /** The name and revision, such as {@code ext4/1}. Increment it when the output changes. */
  String version();

  /** Whether the source has this family's signature. Reads at most a few sectors. */
  boolean recognises(ByteSource source) throws IOException;

  /**
   * Opens a file system that was recognised.
   *
   * @throws io.intarsia.formats.MalformedException when its superblock is wrong
   * @throws io.intarsia.formats.UnsupportedException when it uses an incompatible feature that is
   *     not known
   */
  FileSystem open(ByteSource source) throws IOException;
}
