package io.intarsia.formats.filesystem.ext4;

import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.filesystem.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A file system image created and modified with e2fsprogs. */
final class ExtImage {
  /** Debian installs e2fsprogs in sbin, which is not on every user's path. */
  private static final String SBIN = ":/usr/sbin:/sbin";

  /** Prefixes of the lines that debugfs prints on success. */
  private static final List<String> NORMAL_OUTPUT =
      List.of("debugfs", "Allocated inode", "Setting csum", "Filesystem features");

  private final Path file;

  private ExtImage(Path file) {
    this.file = file;
  }

  /**
   * @param mebibytes size
   * @param options mke2fs options, separated by spaces
   */
  static ExtImage make(Path directory, int mebibytes, String options) throws IOException {
    Path file = Files.createTempFile(directory, "ext", ".img");
    List<String> command = new ArrayList<>(List.of("mke2fs", "-q", "-F"));
    command.addAll(List.of(Mke2fsOptions.adapt(options).split(" ", -1)));
    command.add(file.toString());
    command.add(mebibytes + "M");
    run(0, command);
    return new ExtImage(file);
  }

  /** Runs debugfs commands that modify the image. */
  ExtImage debugfs(String... commands) throws IOException {
    Path script = Files.writeString(Path.of(file + ".debugfs"), String.join("\n", commands) + "\n");
    String output = run(0, List.of("debugfs", "-w", "-f", script.toString(), file.toString()));
    String errors = errors(output);
    if (!errors.isBlank()) {
      throw new IOException(errors);
    }
    return this;
  }

  /** debugfs always exits with 0, so any unexpected output counts as an error. */
  private static String errors(String output) {
    StringBuilder errors = new StringBuilder();
    for (String line : output.split("\n", -1)) {
      boolean expected = false;
      for (String start : NORMAL_OUTPUT) {
        expected |= line.startsWith(start);
      }
      errors.append(expected ? "" : line);
    }
    return errors.toString();
  }

  /** Runs a read-only debugfs command and returns its output. */
  String debugfsQuery(String command) throws IOException {
    return run(0, List.of("debugfs", "-R", command, file.toString()));
  }

  /** Repairs, replays and rebuilds hashed directories with the options given. */
  ExtImage fsck(String options) throws IOException {
    List<String> command = new ArrayList<>(List.of("e2fsck"));
    command.addAll(List.of(options.split(" ", -1)));
    command.add(file.toString());
    run(1, command);
    return this;
  }

  ExtImage copy() throws IOException {
    Path copy = Files.createTempFile(file.getParent(), "copy", ".img");
    return new ExtImage(Files.write(copy, bytes()));
  }

  /** Returns an inode's offset in an image with 1 KiB blocks. */
  int inodeOffset(String path) throws IOException {
    String output = debugfsQuery("imap " + path);
    String numbers = output.substring(output.indexOf("located at block"));
    String[] words = numbers.replace(",", "").trim().split("\\s+", -1);
    return Integer.parseInt(words[3]) * 1024 + Integer.decode(words[5]);
  }

  /** Returns a file's first block; the path may be an inode number such as {@code <8>}. */
  int firstBlock(String path) throws IOException {
    String[] lines = debugfsQuery("bmap " + path + " 0").strip().split("\n", -1);
    return Integer.parseInt(lines[lines.length - 1].strip());
  }

  /** A little-endian view of the image, starting at an offset. */
  static ByteBuffer at(byte[] image, int offset) {
    return ByteBuffer.wrap(image, offset, image.length - offset)
        .slice()
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  Path file() {
    return file;
  }

  byte[] bytes() throws IOException {
    return Files.readAllBytes(file);
  }

  FileSystem open() throws IOException {
    return open(bytes());
  }

  static FileSystem open(byte[] image) throws IOException {
    return Ext4FileSystem.READER.open(new MemorySource("image", image));
  }

  /** Free blocks according to dumpe2fs, whose older releases list only a cluster's first block. */
  BitSet freeBlocks() throws IOException {
    BitSet free = new BitSet();
    int blockSize = 1;
    int clusterSize = 0;
    for (String line : run(0, List.of("dumpe2fs", file.toString())).split("\n", -1)) {
      String value = line.substring(line.indexOf(':') + 1).trim();
      if (line.startsWith("Block size:")) {
        blockSize = Integer.parseInt(value);
      } else if (line.startsWith("Cluster size:")) {
        clusterSize = Integer.parseInt(value);
      } else if (line.startsWith("  Free blocks: ")) {
        addRanges(value, Math.max(1, clusterSize / blockSize), free);
      }
    }
    return free;
  }

  private static void addRanges(String list, int blocksPerCluster, BitSet free) {
    for (String range : list.split(",", -1)) {
      if (!range.isBlank()) {
        String[] ends = range.trim().split("-", -1);
        int last = Integer.parseInt(ends[ends.length - 1]);
        free.set(Integer.parseInt(ends[0]), (last / blocksPerCluster + 1) * blocksPerCluster);
      }
    }
  }

  /** Runs a tool whose exit status must not exceed {@code maxStatus}. */
  static String run(int maxStatus, List<String> command) throws IOException {
    List<String> withPath = new ArrayList<>(List.of("env", "PATH=" + System.getenv("PATH") + SBIN));
    withPath.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(withPath).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    Process process = builder.start();
    process.getOutputStream().close();
    String output =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    try {
      if (process.waitFor() > maxStatus) {
        throw new IOException(command + ": " + output);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
    return output;
  }
}
