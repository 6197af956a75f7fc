package io.intarsia.store.range;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.intarsia.bytes.file.CacheTag;
import io.intarsia.store.cache.SpaceWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RangeCacheTest {
  private static final int LENGTH = 1000;

  @TempDir Path directory = Path.of("");

  private int reads;

  private byte[] read(RangeCache cache, String object, int value) throws IOException {
    return cache.read(
        object,
        7,
        LENGTH,
        (_, _, length) -> {
          reads++;
          byte[] bytes = new byte[length];
          Arrays.fill(bytes, (byte) value);
          return bytes;
        });
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !file.endsWith(CacheTag.NAME))
          .toList();
    }
  }

  @Test
  void shrinksAsItsDiskFillsAndGrowsAgain() throws IOException {
    AtomicLong freeBytes = new AtomicLong(1L << 30);
    RangeCache cache = new RangeCache(directory, 16 << 20);
    SpaceWatch.Cache watched = cache.yieldingTo(freeBytes::get);
    watched.shrink();
    RangeCache otherProcess = new RangeCache(directory, 16 << 20);
    for (int i = 0; i < 8; i++) {
      otherProcess.read("packs/a", i, 1 << 20, (_, _, length) -> new byte[length]);
    }

    freeBytes.set(136 << 20);
    watched.shrink();
    assertEquals(3, files().size());

    freeBytes.set(100 << 20);
    watched.shrink();
    read(cache, "packs/b", 1);
    assertEquals(0, files().size());

    freeBytes.set(1L << 30);
    watched.shrink();
    read(cache, "packs/b", 1);
    assertEquals(1, files().size());
  }

  /** The directory above it holds live images. */
  @Test
  void tagsOnlyItsOwnDirectory() throws IOException {
    Path cache = directory.resolve("cache");
    read(new RangeCache(cache, 1 << 20), "packs/a", 1);
    assertTrue(Files.deleteIfExists(cache.resolve(CacheTag.NAME)));
    assertNotNull(new RangeCache(cache, 1 << 20).known("packs/a", 7, LENGTH));
    assertTrue(Files.exists(cache.resolve(CacheTag.NAME)));
    Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
    read(new RangeCache(link, 1 << 20), "packs/a", 1);
    assertTrue(Files.notExists(directory.resolve(CacheTag.NAME)));
  }

  @Test
  void refetchesCorruptEntry() throws IOException {
    RangeCache cache = new RangeCache(directory, 1 << 20);
    byte[] first = read(cache, "packs/a", 1);
    assertArrayEquals(first, read(cache, "packs/a", 2));
    Path file = files().getFirst();
    byte[] bytes = Files.readAllBytes(file);
    bytes[500] ^= 1;
    Files.write(file, bytes);
    assertNull(cache.known("packs/a", 7, LENGTH));
    assertArrayEquals(first, read(cache, "packs/a", 1));
    assertEquals(2, reads);
  }

  @Test
  void refetchesDistrustedObjectOnce() throws IOException {
    RangeCache cache = new RangeCache(directory, 1 << 20);
    read(cache, "packs/a", 1);
    read(cache, "packs/b", 1);
    cache.distrust("packs/a");
    assertNull(cache.known("packs/a", 7, LENGTH));
    assertEquals(2, read(cache, "packs/a", 2)[0]);
    cache.distrust("packs/a"); // by another reader of the wrong bytes
    assertEquals(2, read(cache, "packs/a", 3)[0]);
    assertNotNull(cache.known("packs/b", 7, LENGTH));
    assertEquals(2, read(new RangeCache(directory, 1 << 20), "packs/a", 3)[0]);
  }

  private void fill(long maxBytes, String prefix) throws IOException {
    FilledRanges filling = new RangeCache(directory, maxBytes).fill();
    for (int i = 0; i < 10; i++) {
      filling.wrap((_, _, length) -> new byte[length]).read(prefix + i, 7, LENGTH);
    }
    filling.finish();
  }

  /** Two caches on one directory stand for a node and a command. */
  @Test
  void keepsLatestFillWithinSizeLimit() throws IOException {
    int limit = 30 * LENGTH;
    RangeCache node = new RangeCache(directory, limit);
    read(node, "packs/first", 1);
    fill(limit, "packs/old");
    fill(limit, "packs/new");
    assertNotNull(node.known("packs/new0", 7, LENGTH));
    for (int i = 0; i < 100; i++) {
      read(node, "packs/read" + i, 1);
      assertTrue(node.list(_ -> {}) <= limit);
    }
    for (int i = 0; i < 10; i++) {
      assertNotNull(node.known("packs/new" + i, 7, LENGTH));
      assertNull(node.known("packs/old" + i, 7, LENGTH));
    }
  }

  @Test
  void evictsLeastRecentlyUsedEntries() throws IOException {
    RangeCache cache = new RangeCache(directory, 10 * LENGTH);
    for (int i = 0; i < 9; i++) {
      read(cache, "packs/" + i, i);
      for (Path file : files()) {
        if (file.toString().contains("packs-" + i)) {
          Files.setLastModifiedTime(file, FileTime.fromMillis(1000L * i));
        }
      }
    }
    assertNotNull(cache.known("packs/0", 7, LENGTH)); // used now
    read(cache, "packs/9", 9);
    read(cache, "packs/10", 10);
    List<String> names = new ArrayList<>();
    assertTrue(cache.list(names::add) <= 10 * LENGTH);
    assertTrue(names.contains("packs-0-7-" + LENGTH), names.toString());
    assertTrue(names.contains("packs-10-7-" + LENGTH), names.toString());
    assertNull(cache.known("packs/1", 7, LENGTH));
  }

  /** A full or missing disk only costs speed. */
  @Test
  void readsThroughIfCacheDirectoryIsUnusable() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "");
    RangeCache cache = new RangeCache(file.resolve("cache"), 1 << 20);
    assertEquals(1, read(cache, "packs/a", 1)[0]);
    assertEquals(2, read(cache, "packs/a", 2)[0]);
    assertNotNull(cache.takeWriteFailure());
  }

  @Test
  void failedWriteDoesNotAffectOtherEntries() throws IOException {
    RangeCache cache = new RangeCache(directory, 1 << 20);
    read(cache, "packs/a", 1);
    Files.createFile(directory.resolve(CacheSpace.folder("packs-b-7-" + LENGTH)));
    read(cache, "packs/b", 2);
    assertNull(cache.known("packs/b", 7, LENGTH));
    assertNotNull(cache.known("packs/a", 7, LENGTH));
  }
}
