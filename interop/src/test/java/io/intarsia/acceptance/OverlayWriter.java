package io.intarsia.acceptance;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/**
 * A process that writes to the overlay of a live image until it is killed. Its requests derive from
 * a seed, and each sector identifies the request that wrote it. After each request it prints the
 * request's number, negated for a flush.
 */
final class OverlayWriter {
  static final int SECTOR = 512;
  static final int SECTORS = 8195;
  private static final int MAX_REQUEST_SECTORS = 60;

  private final Path directory;
  private LayeredDisk disk;

  private OverlayWriter(Path directory) throws IOException {
    this.directory = directory;
    this.disk = open(directory);
  }

  enum Kind {
    WRITE,
    ZERO,
    FLUSH,
    COMMIT
  }

  /**
   * One request.
   *
   * @param number from 1, and greater than those of all requests before
   */
  record Request(int number, Kind kind, int sector, int count) {
    static Request next(int number, Random random) {
      int chance = random.nextInt(100);
      Kind kind =
          chance < 70
              ? Kind.WRITE
              : chance < 80 ? Kind.ZERO : chance < 98 ? Kind.FLUSH : Kind.COMMIT;
      int sector = random.nextInt(SECTORS);
      int count = 1 + random.nextInt(Math.min(MAX_REQUEST_SECTORS, SECTORS - sector));
      return new Request(number, kind, sector, count);
    }

    /** The value of every eight-byte word of a sector after the request. */
    long mark(int inSector) {
      return kind == Kind.ZERO ? 0 : (long) number << 32 | inSector;
    }
  }

  /**
   * Creates a disk whose first half is backed by a base file.
   *
   * @param key the block encryption key, or empty
   */
  static void create(Path directory, byte[] key) throws IOException {
    Files.write(directory.resolve("key"), key);
    byte[] base = new byte[SECTORS / 2 * SECTOR];
    for (int i = 0; i < base.length; i += Long.BYTES) {
      LittleEndian.put64(base, i, i / SECTOR);
    }
    Files.write(directory.resolve("base"), base);
    Path layers = Files.createDirectory(directory.resolve("layers"));
    LayeredDisk.create(layers, SECTORS * SECTOR, key);
    Files.writeString(directory.resolve("record"), "0 base");
  }

  static LayeredDisk open(Path directory) throws IOException {
    String[] record = Files.readString(directory.resolve("record")).split(" ", 2);
    ByteSource base = FileSource.open(directory.resolve(record[1]));
    return LayeredDisk.open(
        directory.resolve("layers"),
        Integer.parseInt(record[0]),
        base,
        Files.readAllBytes(directory.resolve("key")));
  }

  /** Arguments: the directory, the seed, and the number of the first request. */
  public static void main(String[] args) throws IOException {
    OverlayWriter writer = new OverlayWriter(Path.of(args[0]));
    Random random = new Random(Long.parseLong(args[1]));
    for (int number = Integer.parseInt(args[2]); ; number++) {
      Request request = Request.next(number, random);
      writer.apply(request);
      System.out.println(request.kind == Kind.FLUSH ? -number : number);
    }
  }

  private void apply(Request request) throws IOException {
    long offset = (long) request.sector * SECTOR;
    int length = request.count * SECTOR;
    switch (request.kind) {
      case WRITE -> {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i += Long.BYTES) {
          LittleEndian.put64(bytes, i, request.mark(request.sector + i / SECTOR));
        }
        disk.write(offset, bytes, 0, length);
      }
      case ZERO -> disk.zero(offset, length);
      case FLUSH -> disk.flush();
      case COMMIT -> commit(request.number);
    }
  }

  /** Simulates a commit, with plain files in place of the version and the record. */
  private void commit(int number) throws IOException {
    LayerStack sealed = disk.seal();
    String base = "base-" + number;
    writeDurably(base, sealed.read(0, (int) sealed.size()));
    String record = sealed.nextLayer() + " " + base;
    writeDurably("record.new", record.getBytes(StandardCharsets.US_ASCII));
    Files.move(
        directory.resolve("record.new"),
        directory.resolve("record"),
        StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    }
    disk.rebase(FileSource.open(directory.resolve(base)), sealed);
  }

  private void writeDurably(String name, byte[] bytes) throws IOException {
    try (FileChannel file =
        FileChannel.open(
            directory.resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(bytes));
      file.force(true);
    }
  }
}
