package io.intarsia.formats.filesystem;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoFunction;
import java.io.IOException;

/**
 * Recognises and opens one family of file systems.
 *
 * @param version the name and revision, such as {@code ext4/1}. Increment it when the output
 *     changes.
 */
public record FileSystemReader(
    String version,
    IoFunction<ByteSource, Boolean> recogniser,
    IoFunction<ByteSource, FileSystem> opener) {

  /** Whether the source has this family's signature. Reads at most a few sectors. */
  public boolean recognises(ByteSource source) throws IOException {
    return recogniser.apply(source);
  }

  /**
   * Opens a file system that was recognised.
   *
   * @throws io.intarsia.formats.MalformedException when its superblock is invalid
   * @throws io.intarsia.formats.UnsupportedException when it uses an unknown incompatible feature
   */
  public FileSystem open(ByteSource source) throws IOException {
    return opener.apply(source);
  }
}
