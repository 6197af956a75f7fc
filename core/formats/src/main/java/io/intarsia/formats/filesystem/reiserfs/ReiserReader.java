package io.intarsia.formats.filesystem.reiserfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.util.Set;

/** Reads ReiserFS; see the package documentation. Stateless. */
public final class ReiserReader implements FileSystemReader {
  /**
   * Older tools that make these leave the superblock of an earlier ReiserFS behind. mkreiserfs
   * clears their signatures, so they are the newer ones.
   */
  private static final Set<String> SUCCESSORS =
      Set.of("LVM2_member", "crypto_LUKS", "swap", "swsuspend");

  @Override
  public String version() {
    return "reiserfs/1";
  }

  @Override
  public boolean recognises(ByteSource source) throws IOException {
    return Superblock.find(source) >= 0
        && !SUCCESSORS.contains(String.valueOf(Signatures.name(source)));
  }

  @Override
  public FileSystem open(ByteSource source) throws IOException {
    return new ReiserFileSystem(Volume.open(source));
  }
}
