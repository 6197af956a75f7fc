package io.intarsia.live;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The local copy of the base of a mirror's live image, and how far it has come. Specified in
 * docs/internals/formats/mirror.md.
 */
public record BaseCopyFiles(Path directory) {
  private static final long MAX_RESERVE_BYTES = 10L << 30;
  private static final int RESERVE_PERCENT = 5;

  static BaseCopyFiles of(Path overlay) {
    return new BaseCopyFiles(overlay.resolve("base"));
  }

  /** The copies in a mirror's local state, by the names of their live images. */
  static Map<String, BaseCopyFiles> in(Path state) throws IOException {
    LiveDirectory overlays = new LiveDirectory(state);
    Map<String, BaseCopyFiles> copies = new HashMap<>();
    for (long id : overlays.ids()) {
      BaseCopyFiles copy = of(overlays.of(id));
      if (copy.exists()) {
        copies.put(copy.read("name"), copy);
      }
    }
    return copies;
  }

  /**
   * Makes whoever opens a new live image copy its base. That begins once the result is closed, or
   * this process has ended.
   */
  public static Closeable request(LibraryServices mirror, String name) throws IOException {
    LiveRecord live = mirror.liveRecords().find(name);
    BaseCopyFiles copy = of(new LiveDirectory(mirror.directory()).of(live));
    Files.createDirectories(copy.layers());
    LayeredDisk.create(copy.layers(), live.virtualBytes(), mirror.liveRecords().key(live));
    copy.write("waits-for", Long.toString(ProcessHandle.current().pid()));
    copy.write("name", name);
    DirectoryBlobs.syncDirectory(copy.directory);
    DirectoryBlobs.syncDirectory(copy.directory.resolve("..").normalize());
    return () -> Files.deleteIfExists(copy.directory.resolve("waits-for"));
  }

  /** Whether a directory's disk can take so many bytes, and still leave room for VMs' writes. */
  public static boolean fits(long bytes, Path directory) {
    long reserve = directory.toFile().getTotalSpace() / 100 * RESERVE_PERCENT;
    return bytes + Math.min(reserve, MAX_RESERVE_BYTES) <= WriteAllowance.freeBytes(directory);
  }

  Path layers() {
    return directory.resolve("layers");
  }

  boolean exists() {
    return Files.exists(directory.resolve("name"));
  }

  boolean mayBegin() throws IOException {
    String pid = read("waits-for");
    return !pid.matches("\\d{1,9}") || ProcessHandle.of(Long.parseLong(pid)).isEmpty();
  }

  /** The offset up to which the copy is durable. */
  long copiedBytes() throws IOException {
    String offset = read("copied");
    return offset.matches("\\d{1,18}") ? Long.parseLong(offset) : 0;
  }

  void setCopiedBytes(long offset) throws IOException {
    write("copied", Long.toString(offset));
  }

  boolean isComplete() {
    return Files.exists(directory.resolve("complete"));
  }

  void setComplete() throws IOException {
    write("complete", "");
    DirectoryBlobs.syncDirectory(directory);
  }

  boolean lacksSpace() {
    return Files.exists(directory.resolve("no-space"));
  }

  void setLacksSpace(boolean lacksSpace) throws IOException {
    if (lacksSpace) {
      write("no-space", "");
    } else {
      Files.deleteIfExists(directory.resolve("no-space"));
    }
  }

  private String read(String file) throws IOException {
    try {
      return Files.readString(directory.resolve(file));
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
  }
}
