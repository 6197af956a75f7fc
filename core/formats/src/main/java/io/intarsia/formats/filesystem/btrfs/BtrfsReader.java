package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import java.io.IOException;

/** Reads single-device btrfs; see the package documentation. Stateless. */
public final class BtrfsReader implements FileSystemReader {

  @Override
  public String version() {
    return "btrfs/3";
  }

  @Override
  public boolean recognises(ByteSource source) throws IOException {
    return source.size() >= SUPERBLOCK_OFFSET + SUPERBLOCK_SIZE
        && LittleEndian.i64(source.read(SUPERBLOCK_OFFSET + S_MAGIC, Long.BYTES), 0) == MAGIC;
  }

  /** Falls back to the newest mirror if the superblock is damaged. */
  @Override
  public FileSystem open(ByteSource source) throws IOException {
    return BtrfsFileSystem.open(source);
  }
}
