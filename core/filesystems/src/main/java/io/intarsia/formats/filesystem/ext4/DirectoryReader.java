package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileSystem.EntryVisitor;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Lists a directory. Hashed ones are read linearly: index blocks look like unused entries. */
final class DirectoryReader {
  private static final int ALIGNMENT = 4;
  static final int LARGE_BLOCK = 65536;

  /** Such a run of blocks is read at once, because each read may be a round trip to the VM. */
  private static final int MIN_RUN_BYTES = 64 << 10;

  private static final int MAX_RUN_BYTES = 192 << 10;

  private final Volume volume;
  private final RawInode directory;
  private final EntryVisitor visitor;
  private final boolean verifiesChecksums;
  private @Nullable MalformedException damage;

  DirectoryReader(Volume volume, RawInode directory, EntryVisitor visitor) {
    this.volume = volume;
    this.directory = directory;
    this.visitor = visitor;
    this.verifiesChecksums = volume.startVerifying(directory);
  }

  /** Visits all readable entries, then throws if a block was damaged. */
  void list() throws IOException {
    if (directory.has(FLAG_INLINE_DATA)) {
      byte[] bytes = directory.bytes();
      entries(Arrays.copyOfRange(bytes, I_BLOCK + INLINE_DOTDOT_SIZE, I_BLOCK + I_BLOCK_LENGTH));
      entries(InlineData.continuation(volume, directory));
    } else {
      FileMap.visit(volume, directory, this::blocks);
    }
    if (damage != null) {
      throw damage;
    }
  }

  private void blocks(long logical, long physical, long count, boolean written) throws IOException {
    int size = volume.blockSize();
    for (long done = 0; done < count && written; ) {
      int run = (int) Math.min(count - done, MAX_RUN_BYTES / size);
      boolean isLong = run * size >= MIN_RUN_BYTES && volume.holds(physical + done, run);
      byte[] bytes = volume.blocks(physical + done, isLong ? run : 1, "directory block");
      for (int at = 0; at < bytes.length; at += size, done++) {
        byte[] block = isLong ? Arrays.copyOfRange(bytes, at, at + size) : bytes;
        block(block, logical + done, physical + done);
      }
    }
  }

  private void block(byte[] block, long logical, long physical) throws IOException {
    if (verifiesChecksums) {
      boolean checksumMatches = volume.checksums().directoryIsValid(directory, block, logical == 0);
      volume.countChecksum(checksumMatches, WrongChecksums.Kind.DIRECTORY, physical);
    }
    entries(block);
  }

  private void entries(byte[] block) throws IOException {
    int at = 0;
    while (at < block.length) {
      int length = block.length - at < DE_NAME ? 0 : recordLength(block, at);
      boolean fits = length >= DE_NAME + ALIGNMENT && length <= block.length - at;
      if (!fits || length % ALIGNMENT != 0 || !entry(block, at, length)) {
        damage =
            volume.malformed(
                "directory inode %d: bad entry at byte %d of a block"
                    .formatted(directory.number(), at));
        return;
      }
      at += length;
    }
  }

  /** In blocks of 64 KiB, lengths that do not fit in 16 bits use the two low bits. */
  private int recordLength(byte[] block, int at) {
    int stored = LittleEndian.u16(block, at + DE_REC_LEN);
    if (volume.blockSize() < LARGE_BLOCK) {
      return stored;
    }
    if (stored == 0 || stored == LARGE_BLOCK - 1) {
      return LARGE_BLOCK;
    }
    return (stored & ~3) | ((stored & 3) << 16);
  }

  /** Visits an entry, and returns whether it is valid. */
  private boolean entry(byte[] block, int at, int length) throws IOException {
    long inode = LittleEndian.u32(block, at + DE_INODE);
    int nameLength = block[at + DE_NAME_LEN] & 0xFF;
    if (inode == 0) {
      return true;
    }
    if (nameLength == 0 || nameLength > length - DE_NAME) {
      return false;
    }
    byte[] name = Arrays.copyOfRange(block, at + DE_NAME, at + DE_NAME + nameLength);
    if (EntryNames.isDots(name)) {
      return true;
    }
    boolean encrypted = directory.has(FLAG_ENCRYPT);
    if (!encrypted && !EntryNames.isValid(name)) {
      return false;
    }
    visitor.entry(encrypted ? EncryptedName.of(name) : name, inode);
    return true;
  }
}
