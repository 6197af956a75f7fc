package io.intarsia.library.cache;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.library.transfer.Group;
import io.intarsia.library.transfer.TransferBatch;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.frame.TwinCrc;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The cached contents in a {@code deploy} cache, one batch per file. Specified in
 * docs/internals/formats/cache.md. Not thread-safe, but other processes may read and fill the cache
 * concurrently.
 */
public final class CacheFiles {
  private static final String FOLDER = "intarsia-contents";
  private static final String BATCHES = "parcels/";
  private static final int MAGIC = 0x49434331; // ICC1
  private static final int MAX_FILE_BYTES = 16 << 20;

  private final Path root;
  private final BlobStore raw;
  private final BlobStore blobs;

  public CacheFiles(Path cache, StoreKeys keys) {
    this.root = cache.resolve(FOLDER);
    this.raw = new DirectoryBlobs(root, "new");
    this.blobs = keys.blobs(raw);
    CacheTag.add(root);
  }

  /** Creates the private directory, and locks out other fillers until the result is closed. */
  Closeable lock() throws IOException {
    Files.createDirectories(Objects.requireNonNull(root.toAbsolutePath().getParent()));
    Path temporary = root.resolve("tmp");
    Files.createDirectories(
        temporary,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    CacheTag.add(root);
    Closeable lock = FillLock.take(root);
    try (DirectoryStream<Path> left = HousekeepingFiles.listOthers(temporary)) {
      for (Path file : left) {
        Files.delete(file);
      }
    } catch (IOException e) {
      lock.close();
      throw e;
    }
    return lock;
  }

  public List<String> list() throws IOException {
    return raw.list(BATCHES);
  }

  long size(String key) throws IOException {
    return raw.size(key);
  }

  /** The chunks in a file; empty if it is missing, damaged or encrypted with other keys. */
  public List<Group.Item> chunks(String key) {
    try (Blob blob = blobs.open(key)) {
      byte[] head = new byte[Integer.BYTES + 1 + 2 * Integer.BYTES];
      blob.read(0, head, 0, head.length);
      int count = Math.clamp(ByteBuffer.wrap(head).getInt(head.length - 4), 0, Contents.MAX_NAMES);
      byte[] names = new byte[head.length + count * (Fingerprint.LENGTH + Integer.BYTES)];
      blob.read(0, names, 0, names.length);
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(names));
      Group group = in.readInt() == MAGIC ? Group.read(in) : null;
      return group == null ? List.of() : group.items();
    } catch (IOException e) {
      DebugLog.ignored("cannot list the chunks of a cache file", e);
      return List.of();
    }
  }

  /** Reads and verifies a file's batch; null if it is missing or damaged. */
  public @Nullable TransferBatch read(String key) {
    try {
      byte[] all = Blobs.readAll(blobs, key, MAX_FILE_BYTES);
      int end = all.length - Long.BYTES;
      if (end < Integer.BYTES || ByteBuffer.wrap(all).getLong(end) != TwinCrc.of(all, 0, end)) {
        return null;
      }
      return TransferBatch.read(
          new DataInputStream(new ByteArrayInputStream(all, Integer.BYTES, end - Integer.BYTES)));
    } catch (IOException e) {
      DebugLog.ignored("cannot read a cache file", e);
      return null;
    }
  }

  static byte[] encode(TransferBatch batch) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(MAGIC);
    batch.write(out);
    out.writeLong(TwinCrc.of(bytes.toByteArray(), 0, bytes.size()));
    return bytes.toByteArray();
  }

  /** An upper bound for the encrypted size of a file. */
  static long encryptedSize(long bytes) {
    return bytes + bytes / 1000 + 128;
  }

  /** Adds a file, and returns its key. After a power failure it may be damaged. */
  String add(byte[] encoded) throws IOException {
    String key = BATCHES + UUID.randomUUID() + ".parcel";
    Blobs.writeLosable(blobs, key, encoded);
    return key;
  }

  public void delete(String key) throws IOException {
    raw.delete(key);
  }
}
