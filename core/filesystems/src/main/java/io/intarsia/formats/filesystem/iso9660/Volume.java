package io.intarsia.formats.filesystem.iso9660;

import static io.intarsia.formats.filesystem.iso9660.IsoLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PageCache;
import io.intarsia.bytes.PagedSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.filesystem.AbstractVolume;
import io.intarsia.formats.filesystem.fat.DirectoryClusters;
import java.io.IOException;

/** Blocks and records of the tree that is shown. */
final class Volume extends AbstractVolume {
  private static final int MAX_CACHE_BYTES = 8 << 20;

  /** 4 MiB of blocks of directories. */
  private static final int MAX_BLOCKS = 2048;

  /** The naming scheme of a directory tree. */
  enum NameForm {
    PLAIN,
    JOLIET,
    ROCK_RIDGE
  }

  private final ByteSource pages;
  private final DirectoryClusters directoryBlocks = new DirectoryClusters();
  private final PageCache blocks = new PageCache(MAX_BLOCKS);
  private final long rootBlock;
  private final NameForm form;
  private final int skip;

  private Volume(ByteSource source, ByteSource pages, long rootBlock, NameForm form, int skip) {
    super(source);
    this.pages = pages;
    this.rootBlock = rootBlock;
    this.form = form;
    this.skip = skip;
  }

  /** Rock Ridge takes precedence over Joliet, as in Linux. */
  static Volume of(ByteSource source, Descriptors descriptors) throws IOException {
    ByteSource pages = new PagedSource(source, MAX_CACHE_BYTES);
    long root = descriptors.primary().rootBlock();
    Volume plain = new Volume(source, pages, root, NameForm.PLAIN, 0);
    int skip = RockRidge.skip(plain, plain.self(root));
    if (skip >= 0) {
      Volume rockRidge = new Volume(source, pages, root, NameForm.ROCK_RIDGE, skip);
      if (RockRidge.read(rockRidge, rockRidge.self(root)).hasAttributes()) {
        return rockRidge;
      }
    }
    VolumeDescriptor joliet = descriptors.joliet();
    return joliet == null
        ? plain
        : new Volume(source, pages, joliet.rootBlock(), NameForm.JOLIET, 0);
  }

  long rootBlock() {
    return rootBlock;
  }

  NameForm form() {
    return form;
  }

  /** Bytes before the system use entries of each record. */
  int skip() {
    return skip;
  }

  /** The directory that owns each block. */
  DirectoryClusters directoryBlocks() {
    return directoryBlocks;
  }

  /** A block of metadata; not to be changed. */
  byte[] block(long number) throws IOException {
    if (!Ranges.fits(number, 1, source.size() / BLOCK)) {
      throw malformed("block " + number + " does not exist");
    }
    return blocks.get(number, () -> pages.read(number * BLOCK, BLOCK));
  }

  /** A directory's first record, {@code .}. */
  DirectoryRecord self(long block) throws IOException {
    DirectoryRecord record = record(block * BLOCK);
    if (!record.isSelf() || !record.has(FLAG_DIRECTORY)) {
      throw malformed("no directory begins in block " + block);
    }
    return record;
  }

  /** The record at a byte offset. */
  DirectoryRecord record(long position) throws IOException {
    if (position < 0) {
      throw malformed("record " + position + " does not exist");
    }
    DirectoryRecord record =
        new DirectoryRecord(position, block(position / BLOCK), (int) (position % BLOCK));
    boolean fits = record.at() <= BLOCK - MIN_RECORD && record.isValid();
    if (!fits) {
      throw malformed("record " + position + " of a directory is damaged");
    }
    return record;
  }
}
