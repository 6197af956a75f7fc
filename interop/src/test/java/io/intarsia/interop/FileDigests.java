package io.intarsia.interop;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The SHA-256 digests for reference listings. Every file is read in full, but content that recurs
 * in many variants of a file system is recognized by much cheaper checksums and hashed only once.
 */
final class FileDigests {
  private static final Map<Checksums, String> KNOWN = new ConcurrentHashMap<>();
  private static final ThreadLocal<ByteBuffer> BUFFER =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(256 << 10));

  private record Checksums(long size, long crc32, long crc32c) {}

  private FileDigests() {}

  static String sha256(Path file) throws IOException {
    CRC32 crc32 = new CRC32();
    CRC32C crc32c = new CRC32C();
    read(
        file,
        bytes -> {
          crc32.update(bytes);
          crc32c.update(bytes.rewind());
        });
    Checksums content = new Checksums(Files.size(file), crc32.getValue(), crc32c.getValue());
    String digest = KNOWN.get(content);
    if (digest == null) {
      digest = compute(file);
      KNOWN.put(content, digest);
    }
    return digest;
  }

  private static String compute(Path file) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      read(file, digest::update);
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  private static void read(Path file, Consumer<ByteBuffer> consumer) throws IOException {
    ByteBuffer buffer = BUFFER.get();
    try (FileChannel channel = FileChannel.open(file)) {
      while (channel.read(buffer.clear()) > 0) {
        consumer.accept(buffer.flip());
      }
    }
  }
}
