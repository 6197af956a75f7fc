package io.intarsia.bytes;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A page cache for readers of many small structures. The first reads in a page load only one block
 * each, so scattered structures do not pull in their surroundings. That step is skipped while reads
 * are {@linkplain ReadDensity dense}. Reads of a page or more bypass the cache. Owns the source.
 */
public final class PagedSource extends ForwardingSource {
  private static final int PAGE_BITS = 16;
  private static final int PAGE_BYTES = 1 << PAGE_BITS;

  private static final int BLOCK_BITS = 12;
  private static final int BLOCK_BYTES = 1 << BLOCK_BITS;

  /** Blocks take an eighth of what pages take. */
  private static final int BLOCKS_PER_PAGE_BITS = 1;

  /** A page is loaded when more of its blocks than this are needed. */
  private static final int MAX_SINGLE_BLOCKS = 3;

  private final ByteSource source;
  private final PageCache cache;
  private final PageCache blocks;

  /** For each page, one byte that counts the blocks loaded from it. */
  private final PageCache blockLoads;

  private final ReadDensity density = new ReadDensity();
  private volatile int maxSingleBlocks = MAX_SINGLE_BLOCKS;

  /** Pages take up to {@code maxBytes} (at least 256 KiB), and blocks another eighth of that. */
  public PagedSource(ByteSource source, int maxBytes) {
    super(source);
    this.source = source;
    this.cache = new PageCache(maxBytes >> PAGE_BITS);
    this.blocks = new PageCache(maxBytes >> (PAGE_BITS - BLOCKS_PER_PAGE_BITS));
    this.blockLoads = new PageCache(maxBytes >> (PAGE_BITS - BLOCKS_PER_PAGE_BITS));
  }

  /**
   * From now on, a read within a block never loads the rest of its page. In a stored disk, the file
   * data next to a block of metadata would cost the decompression of further frames.
   */
  public void loadOnlyBlocks() {
    maxSingleBlocks = Integer.MAX_VALUE;
  }

  /**
   * From now on, every read loads its whole page. This suits structures that lie close together.
   */
  public void loadOnlyPages() {
    maxSingleBlocks = 0;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    if (length >= PAGE_BYTES) {
      source.read(offset, target, targetOffset, length);
      return;
    }
    int done = 0;
    while (done < length) {
      long at = offset + done;
      int inPage = (int) (at & (PAGE_BYTES - 1));
      int n = Math.min(length - done, PAGE_BYTES - inPage);
      byte[] block = block(at, n);
      if (block != null) {
        System.arraycopy(block, inPage & (BLOCK_BYTES - 1), target, targetOffset + done, n);
      } else {
        System.arraycopy(page(at >> PAGE_BITS), inPage, target, targetOffset + done, n);
      }
      done += n;
    }
  }

  /** The block that contains these bytes; null if the whole page is cached or should be loaded. */
  private byte @Nullable [] block(long offset, int length) throws IOException {
    long page = offset >> PAGE_BITS;
    long number = offset >> BLOCK_BITS;
    if (cache.get(page) != null || (offset + length - 1) >> BLOCK_BITS != number) {
      return null;
    }
    byte[] block = blocks.get(number);
    byte[] loads = block == null ? blockLoads.get(page) : null;
    int count = loads == null ? 0 : loads[0];
    if (block == null && !needsWholePage(count)) {
      block = load(number, BLOCK_BITS);
      blocks.put(number, block);
      blockLoads.put(page, new byte[] {(byte) (count + 1)});
    }
    return block;
  }

  private boolean needsWholePage(int loadedBlocks) {
    if (loadedBlocks >= maxSingleBlocks) {
      density.countFilledPage();
      return true;
    }
    return loadedBlocks == 0 && maxSingleBlocks == MAX_SINGLE_BLOCKS && density.predictNewPage();
  }

  private byte[] page(long number) throws IOException {
    return cache.get(number, () -> load(number, PAGE_BITS));
  }

  /** The last one may be short. */
  private byte[] load(long number, int bits) throws IOException {
    long start = number << bits;
    return source.read(start, (int) Math.min(1L << bits, source.size() - start));
  }
}
