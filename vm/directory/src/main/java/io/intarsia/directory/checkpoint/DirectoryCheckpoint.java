package io.intarsia.directory.checkpoint;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.Version;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Slots;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.storing.StoredVersions;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint that is open for reading. Its disk starts with a copy of the database, and has the
 * data of the small files from {@link #SLOTS_START} on.
 */
public final class DirectoryCheckpoint implements Closeable {
  static final long SLOTS_START = 16L << 30;
  static final int SLOT_UNIT_BYTES = 4096;

  /** A small file may grow while a checkpoint is taken. */
  static final int MAX_SLOT_BYTES = 8 << 20;

  public static final String IMAGE_PREFIX = ".checkpoint-";

  private static final int SQLITE_PAGE_SIZE = 16;
  private static final int SQLITE_PAGE_COUNT = 28;
  private static final int COPY_BYTES = 1 << 20;

  private final Version version;
  private final ByteSource disk;
  private final Path database;
  private final Names names;

  private DirectoryCheckpoint(Version version, ByteSource disk, Path database) throws IOException {
    this.version = version;
    this.disk = disk;
    this.database = database;
    extractDatabase(database);
    this.names = Names.open(database);
  }

  /** The image with the checkpoints of the directory whose contents are in {@code image}. */
  public static String imageFor(String image) {
    return IMAGE_PREFIX + image.substring(image.indexOf('-') + 1);
  }

  public static @Nullable Version newest(StoredVersions checkpoints) throws IOException {
    List<Version> all = checkpoints.all();
    return all.isEmpty() ? null : all.getLast();
  }

  /** The number of the newest one; 0 for none. */
  public static int newestNumber(StoredVersions checkpoints) throws IOException {
    Version newest = newest(checkpoints);
    return newest == null ? 0 : StoredVersions.number(newest);
  }

  /** Opens the newest one, with a temporary file in {@code scratch}; null if there is none. */
  public static @Nullable DirectoryCheckpoint open(StoredVersions checkpoints, Path scratch)
      throws IOException {
    Version version = newest(checkpoints);
    if (version == null) {
      return null;
    }
    ByteSource disk = checkpoints.library().openDisk(StoredVersions.manifest(version), 0);
    try {
      return new DirectoryCheckpoint(version, disk, scratch.resolve("checkpoint.db"));
    } catch (IOException | RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  public Version version() {
    return version;
  }

  /** The directory as it was. Must not be changed. */
  public Names names() {
    return names;
  }

  ByteSource disk() {
    return disk;
  }

  /** The length of the database, from SQLite's header. */
  long databaseBytes() throws IOException {
    ByteBuffer header = ByteBuffer.wrap(disk.read(0, SQLITE_PAGE_COUNT + Integer.BYTES));
    return Math.min(
        SLOTS_START,
        Short.toUnsignedLong(header.getShort(SQLITE_PAGE_SIZE))
            * Integer.toUnsignedLong(header.getInt(SQLITE_PAGE_COUNT)));
  }

  public void extractDatabase(Path file) throws IOException {
    long size = databaseBytes();
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long at = 0; at < size; at += COPY_BYTES) {
        out.write(disk.read(at, (int) Math.min(COPY_BYTES, size - at)));
      }
    }
  }

  public @Nullable Slot slot(long node) throws IOException {
    return new Slots(names).find(node);
  }

  public byte[] read(Slot slot) throws IOException {
    return disk.read(slot.start(), Math.clamp(slot.size(), 0, MAX_SLOT_BYTES));
  }

  @Override
  public void close() throws IOException {
    try (disk) {
      names.close();
      Files.delete(database);
    }
  }
}
