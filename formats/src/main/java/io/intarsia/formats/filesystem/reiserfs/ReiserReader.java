package io.intarsia.formats.filesystem.reiserfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import java.io.IOException;

/**
 * Reads ReiserFS; {@link io.intarsia.formats.filesystem.reiserfs} says how much of it. Stateless.
 */
public final class ReiserReader implements FileSystemReader {

  @Override
  public String version() {
    return "reiserfs/1";
  }

  @Override
  public boolean recognises(ByteSource source) throws IOException {
    return Superblock.find(source) >= 0;
  }

  @Override
  public FileSystem open(ByteSource source) throws IOException {
    return new ReiserFileSystem(Volume.open(source));
  }
}
