package io.intarsia.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.file.FileSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagedSourceTest extends ByteSourceContract {
  private static final int PAGE = 65536;

  @TempDir Path directory = Path.of("");

  @Override
  protected ByteSource create(byte[] model) throws IOException {
    Path file = SparseFiles.write(directory.resolve("paged"), model);
    return new PagedSource(FileSource.open(file), 4 * PAGE);
  }

  @Test
  void loadsWholePageAfterThreeBlockMisses() throws IOException {
    CountingSource counting = new CountingSource(new byte[10 * PAGE]);
    try (PagedSource paged = new PagedSource(counting, 8 * PAGE)) {
      for (int i = 0; i < 4 * PAGE; i += 128) {
        paged.read(i, 128);
      }
      assertThat(counting.reads.get()).isEqualTo(4 * (3 + 1));
    }
  }

  @Test
  void skipsSingleBlocksOnlyWhileReadsAreDense() throws IOException {
    CountingSource counting = new CountingSource(new byte[128 * PAGE]);
    try (PagedSource paged = new PagedSource(counting, 4 * PAGE)) {
      readPages(paged, 4096, 4);
      assertThat(counting.reads.get()).isLessThan(2 * 4096);
      readPages(paged, 1024, 1);
      counting.bytes.set(0);
      readPages(paged, 1024, 1);
      assertThat(counting.bytes.get()).isLessThanOrEqualTo(1024 * 4096);
    }
  }

  private static void readPages(PagedSource paged, int pages, int blocksOfEach) throws IOException {
    for (long page = 0; page < pages; page++) {
      for (long block = 0; block < blocksOfEach; block++) {
        paged.read(page * PAGE % paged.size() + block * 4096, 1);
      }
    }
  }

  @Test
  void loadsOnlySingleBlocksOnRequest() throws IOException {
    CountingSource counting = new CountingSource(new byte[PAGE]);
    try (PagedSource paged = new PagedSource(counting, 8 * PAGE)) {
      paged.loadOnlyBlocks();
      for (int i = 0; i < PAGE; i += 128) {
        paged.read(i, 128);
      }
      assertThat(counting.reads.get()).isEqualTo(PAGE / 4096);
    }
  }

  @Test
  void loadsOnlyWholePagesOnRequest() throws IOException {
    CountingSource counting = new CountingSource(new byte[2 * PAGE]);
    try (PagedSource paged = new PagedSource(counting, 8 * PAGE)) {
      paged.loadOnlyPages();
      for (int i = 0; i < 2 * PAGE; i += 4096) {
        paged.read(i, 4096);
      }
      assertThat(counting.reads.get()).isEqualTo(2);
    }
  }

  @Test
  void largeReadsBypassCache() throws IOException {
    CountingSource counting = new CountingSource(new byte[20 * PAGE]);
    try (PagedSource paged = new PagedSource(counting, 4 * PAGE)) {
      paged.read(7, 1);
      paged.read(0, 20 * PAGE);
      paged.read(8, 1);
      assertThat(counting.reads.get()).isEqualTo(2);
    }
  }

  private static final class CountingSource implements ByteSource {
    final AtomicInteger reads = new AtomicInteger();
    final AtomicInteger bytes = new AtomicInteger();
    private final MemorySource memory;

    CountingSource(byte[] bytes) {
      memory = new MemorySource("counted", bytes);
    }

    @Override
    public long size() {
      return memory.size();
    }

    @Override
    public String description() {
      return memory.description();
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      reads.incrementAndGet();
      bytes.addAndGet(length);
      memory.read(offset, target, targetOffset, length);
    }

    @Override
    public void close() {}
  }
}
