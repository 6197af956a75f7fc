package io.intarsia.formats.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.SeededRandom;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/**
 * Calls every reader operation on every reachable inode of a possibly corrupt file system. Every
 * entry point also requires some progress, so that a reader cannot pass by rejecting all images.
 */
public final class HostileWalk {
  /** Measured in CPU time, so that other load on the machine does not matter. */
  private static final Duration CPU_LIMIT = Duration.ofSeconds(10);

  private static final long MAX_CONTENT_BYTES = 1 << 26;
  private static final int MAX_EXTRA_ROUNDS = 100;

  private final FileSystem fileSystem;
  private final Set<Long> seen = new HashSet<>();
  private final Deque<Long> todo = new ArrayDeque<>();
  private final byte[] buffer = new byte[1 << 16];
  private long contentBytes;
  private int files;

  private HostileWalk(FileSystem fileSystem) {
    this.fileSystem = fileSystem;
  }

  /** Damages a copy of an image. */
  @FunctionalInterface
  public interface Corruption {
    void apply(byte[] copy, Random random, int round);
  }

  /** The inodes found, including the root, and the regular files that could be read. */
  private record Reached(int inodes, int files) {}

  /**
   * Walks randomly damaged copies, of which at least one must have a readable file. If the seed
   * yields no such copy, more rounds follow with a fixed seed, so that no seed fails by bad luck.
   */
  public static void corrupted(
      FileSystemReader reader, byte[] image, int rounds, Corruption corruption) {
    Random seeded = SeededRandom.create();
    Random fixed = new Random(0);
    boolean hasReadFile = false;
    for (int round = 0; round < rounds + (hasReadFile ? 0 : MAX_EXTRA_ROUNDS); round++) {
      byte[] copy = image.clone();
      corruption.apply(copy, round < rounds ? seeded : fixed, round);
      Reached reached = damaged(reader, copy, "round " + round);
      hasReadFile = hasReadFile || (reached.files > 0 && !Arrays.equals(copy, image));
    }
    assertThat(hasReadFile).as("a file was read from a damaged image").isTrue();
  }

  /**
   * Walks truncated copies. One more, which lacks only its last byte, must have a readable file.
   */
  public static void truncated(FileSystemReader reader, byte[] image, int... lengths) {
    for (int length : lengths) {
      damaged(reader, Arrays.copyOf(image, Math.min(length, image.length)), "length " + length);
    }
    Reached reached = damaged(reader, Arrays.copyOf(image, image.length - 1), "last byte missing");
    assertThat(reached.files).as("files read from a truncated image").isPositive();
  }

  /** Walks a fuzzer's image; {@code inputs} requires that one gets past the root directory. */
  public static void fuzzed(FileSystemReader reader, byte[] image, FuzzInputs inputs) {
    inputs.parsed(damaged(reader, image, "fuzzed image").inodes > 1);
  }

  /**
   * Walks an image with specific damage, and returns the number of inodes. It must have a readable
   * root.
   */
  public static int crafted(FileSystemReader reader, byte[] image) {
    int inodes = damaged(reader, image, "crafted image").inodes;
    assertThat(inodes).as("inodes found in a damaged image").isPositive();
    return inodes;
  }

  /** Asserts that a walk ends soon and raises only declared errors, which name the source. */
  private static Reached damaged(FileSystemReader reader, byte[] image, String description) {
    long start = cpuNanos();
    Reached reached = new Reached(0, 0);
    try {
      reached = visitAll(reader.open(new MemorySource("image", image)));
    } catch (MalformedException | UnsupportedException e) {
      assertThat(e).hasMessageContaining("image");
    } catch (IOException | RuntimeException e) {
      throw new AssertionError("not an error that a reader may have; " + description, e);
    }
    assertThat(Duration.ofNanos(cpuNanos() - start)).as(description).isLessThan(CPU_LIMIT);
    return reached;
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Returns the number of inodes found. Ignores declared errors, unless the root is unreadable. */
  public static int walk(FileSystem fileSystem) throws IOException {
    return visitAll(fileSystem).inodes;
  }

  private static Reached visitAll(FileSystem fileSystem) throws IOException {
    HostileWalk walk = new HostileWalk(fileSystem);
    long root = fileSystem.root().number();
    walk.todo.add(root);
    walk.seen.add(root);
    while (!walk.todo.isEmpty()) {
      walk.visit(walk.todo.remove());
    }
    attempt(() -> fileSystem.defaultRoot());
    attempt(() -> fileSystem.freeSpace((offset, length) -> {}));
    return new Reached(walk.seen.size(), walk.files);
  }

  private interface Action {
    void run() throws IOException;
  }

  private static void attempt(Action action) throws IOException {
    try {
      action.run();
    } catch (MalformedException | UnsupportedException expected) {
      // Expected for a corrupt image.
    }
  }

  private void visit(long number) throws IOException {
    attempt(() -> {
      Inode inode = fileSystem.inode(number);
      attempt(() -> fileSystem.xattrs(inode));
      switch (inode.type()) {
        case DIRECTORY -> attempt(() -> fileSystem.list(inode, this::entry));
        case SYMLINK -> attempt(() -> fileSystem.linkTarget(inode));
        case FILE -> {
          attempt(() -> extents(inode));
          attempt(() -> content(inode));
        }
        default -> {}
      }
    });
  }

  private void entry(byte[] name, long number) {
    if (name.length == 0) {
      throw new AssertionError("empty name");
    }
    if (seen.add(number)) {
      todo.add(number);
    }
  }

  private void extents(Inode inode) throws IOException {
    long[] end = {0};
    fileSystem.extents(
        inode,
        extent -> {
          boolean ordered = extent.fileOffset() >= end[0] && extent.length() > 0;
          end[0] = extent.fileOffset() + extent.length();
          boolean placed = extent.kind() != Extent.Kind.PLAIN || extent.diskOffset() >= 0;
          if (!ordered || end[0] > inode.size() || !placed) {
            throw new AssertionError(extent + " of " + inode);
          }
        });
  }

  /** Reads data and skips holes, up to a total limit that keeps the walk short. */
  private void content(Inode inode) throws IOException {
    try (ByteSource content = fileSystem.open(inode)) {
      long at = content.nextData(0);
      while (at < content.size() && contentBytes < MAX_CONTENT_BYTES) {
        int length = (int) Math.min(buffer.length, content.size() - at);
        content.read(at, buffer, 0, length);
        contentBytes += length;
        at = content.nextData(at + length);
      }
    }
    files++;
  }
}
