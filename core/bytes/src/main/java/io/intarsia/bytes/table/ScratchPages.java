package io.intarsia.bytes.table;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Longs in a memory-mapped, unlinked file in {@code $TMPDIR} or {@code /var/tmp}. Pages for which
 * there is no space stay on the heap.
 *
 * <p>The values may describe an encrypted store, so each is XORed with a keyed hash of its index.
 * The key exists only in memory.
 */
final class ScratchPages {
  private static final int PAGE_BITS = 19;
  private static final int PAGE_LONGS = 1 << PAGE_BITS;
  private static final int PAGE_BYTES = PAGE_LONGS * Long.BYTES;

  private final Path directory;
  private final SipHash mask;
  private @Nullable LongBuffer[] pages = new LongBuffer[0];
  private @Nullable FileChannel file;

  ScratchPages() {
    this(Path.of(System.getenv().getOrDefault("TMPDIR", "/var/tmp")));
  }

  ScratchPages(Path directory) {
    SecureRandom random = new SecureRandom();
    this.directory = directory;
    this.mask = new SipHash(random.nextLong(), random.nextLong());
  }

  long get(long index) {
    int number = (int) (index >>> PAGE_BITS);
    LongBuffer page = number < pages.length ? pages[number] : null;
    return page == null ? 0 : page.get((int) index & (PAGE_LONGS - 1)) ^ mask.of(index);
  }

  void set(long index, long value) {
    int number = (int) (index >>> PAGE_BITS);
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, 2 * number + 1);
    }
    LongBuffer page = pages[number];
    if (page == null) {
      page = allocate(number).order(ByteOrder.nativeOrder()).asLongBuffer();
      for (int i = 0; i < PAGE_LONGS; i++) {
        page.put(i, mask.of((long) number * PAGE_LONGS + i));
      }
      pages[number] = page;
    }
    page.put((int) index & (PAGE_LONGS - 1), value ^ mask.of(index));
  }

  private ByteBuffer allocate(int number) {
    try {
      if (file == null) {
        file =
            FileChannel.open(
                Files.createTempFile(directory, "intarsia-", ".table"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      // Reserves the space: on a full disk, a write to a mapped hole would raise SIGBUS.
      long start = (long) number * PAGE_BYTES;
      ByteBuffer zeros = ByteBuffer.allocate(64 << 10);
      for (int done = 0; done < PAGE_BYTES; ) {
        done +=
            file.write(
                zeros.clear().limit(Math.min(zeros.capacity(), PAGE_BYTES - done)), start + done);
      }
      return file.map(FileChannel.MapMode.READ_WRITE, start, PAGE_BYTES);
    } catch (IOException e) {
      DebugLog.ignored("cannot map a scratch file, so the heap is used", e);
      return ByteBuffer.allocate(PAGE_BYTES);
    }
  }

  /** Truncates the file, because its mappings last until they are garbage-collected. */
  void free() {
    pages = new LongBuffer[0];
    try (FileChannel open = file) {
      if (open != null) {
        open.truncate(0);
      }
    } catch (IOException e) {
      // the space is freed with the mappings
    }
  }
}
