package io.intarsia.store;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.error.StoreFileLimitException;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.SplittableRandom;

/** A reserve held as a preallocated file. */
record FileReserve(Path file, int lengthBytes) implements Reserve {
  /** Bytes that removals must leave for gc. */
  private static final int GC_BYTES = LENGTH / 2;

  /** Bytes per write; small, so that a nearly full disk can be filled completely. */
  private static final int STEP = 4 << 10;

  static final String FILE = "reserve";

  @Override
  public void release() throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public boolean releasePart() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      boolean wasLarger = channel.size() > GC_BYTES;
      channel.truncate(GC_BYTES);
      return wasLarger;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  @Override
  public void restore() throws IOException {
    if (Files.exists(file) && Files.size(file) == lengthBytes) {
      return;
    }
    try {
      write();
    } catch (IOException e) {
      IOException reason = DirectoryBlobs.translate(FILE, e);
      if (!(reason instanceof StoreFullException || reason instanceof StoreFileLimitException)) {
        throw e;
      }
    }
  }

  private void write() throws IOException {
    // not zeros, which a file system might not really store
    long[] words = new long[lengthBytes / Long.BYTES];
    SplittableRandom random = new SplittableRandom(1);
    Arrays.setAll(words, _ -> random.nextLong());
    ByteBuffer buffer = ByteBuffer.allocate(lengthBytes).order(ByteOrder.LITTLE_ENDIAN);
    buffer.asLongBuffer().put(words);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      DirectoryOwner.give(file);
      long length = channel.size();
      for (int at = (int) Math.min(length, lengthBytes); at < lengthBytes; at = buffer.position()) {
        buffer.limit(Math.min(lengthBytes, at + STEP)).position(at);
        channel.write(buffer, at);
      }
      channel.force(true);
    }
  }
}
