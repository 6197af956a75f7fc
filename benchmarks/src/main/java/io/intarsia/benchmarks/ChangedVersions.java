package io.intarsia.benchmarks;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.List;

/**
 * Adds versions of a disk to a store in which a few files of its second partition were changed each
 * time, as an upgrade of one package does: the list of packages, a configuration and a program.
 */
public final class ChangedVersions {
  private static final int BLOCK = ChangedBlocks.BYTES;
  private static final long PARTITION = 4096 * 512;
  private static final String PACKAGES = "/var/lib/dpkg/status";

  private ChangedVersions() {}

  /**
   * Takes the store's directory, a disk that may be changed, the image's name, and how many
   * versions there are to be.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path disk = Path.of(args[1]);
    int versions = Integer.parseInt(args[3]);
    Path before = Path.of(args[1] + ".before");
    Files.copy(disk, before, StandardCopyOption.REPLACE_EXISTING);
    try (Library library = Libraries.open(Path.of(args[0]))) {
      CheckInResult last = library.checkIn(CheckInRequest.of(disk, args[2]), Progress.none());
      for (int version = 2; version <= versions; version++) {
        change(disk, version);
        BitSet changed = changed(before, disk);
        try (ByteSource source = FileSource.open(disk)) {
          last =
              library.checkIn(
                  new ChangedDisk(source, last.id(), 0, new ChangedBlocks(changed, source.size())),
                  CheckInRequest.builder(args[2]).build(),
                  Progress.none());
        }
      }
    } finally {
      Files.delete(before);
    }
  }

  private static void change(Path disk, int version) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("changed");
    Path packages = folder.resolve("status");
    debugfs(disk, "dump " + PACKAGES + " " + packages);
    String list = Files.readString(packages);
    String name = "\nPackage: local-" + version % 7 + "\n";
    int at = list.indexOf(name);
    int end = at < 0 ? list.length() : list.indexOf("\n\n", at + 1) + 1;
    String entry =
        name
            + "Status: install ok installed\nMaintainer: Local\nArchitecture: all\nVersion: 1."
            + version
            + "-1\nDescription: changes\n";
    Files.writeString(packages, list.substring(0, at < 0 ? end : at) + entry + list.substring(end));
    Path text = folder.resolve("text");
    Files.writeString(text, "version = " + version + "\nword" + version + "\n");
    debugfs(
        disk,
        "rm " + PACKAGES,
        "write " + packages + " " + PACKAGES,
        "write " + text + " /etc/changed-" + version + ".conf",
        "rm /usr/bin/changed",
        "write " + text + " /usr/bin/changed");
    for (Path file : List.of(packages, text, folder)) {
      Files.delete(file);
    }
  }

  private static void debugfs(Path disk, String... commands)
      throws IOException, InterruptedException {
    Path script = Files.createTempFile("debugfs", null);
    Files.write(script, List.of(commands));
    Process process =
        Programs.start(
            new ProcessBuilder(
                    "debugfs", "-w", "-f", script.toString(), disk + "?offset=" + PARTITION)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD));
    if (process.waitFor() != 0) {
      throw new IOException("debugfs failed");
    }
    Files.delete(script);
  }

  /** Which blocks differ; they are made equal. */
  private static BitSet changed(Path before, Path now) throws IOException {
    try (Arena arena = Arena.ofConfined();
        FileChannel old =
            FileChannel.open(before, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileChannel present = FileChannel.open(now, StandardOpenOption.READ)) {
      MemorySegment a = old.map(MapMode.READ_WRITE, 0, old.size(), arena);
      MemorySegment b = present.map(MapMode.READ_ONLY, 0, present.size(), arena);
      BitSet changed = new BitSet();
      long from = 0;
      while (true) {
        long found = MemorySegment.mismatch(a, from, a.byteSize(), b, from, b.byteSize());
        if (found < 0) {
          return changed;
        }
        long block = (from + found) / BLOCK;
        changed.set((int) block);
        MemorySegment.copy(b, block * BLOCK, a, block * BLOCK, BLOCK);
        from = (block + 1) * BLOCK;
      }
    }
  }
}
