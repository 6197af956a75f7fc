package io.intarsia.store.crypt;

import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.error.DamagedException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The files of an encrypted store, each encrypted with its own key. Reading a modified or renamed
 * file throws {@link DamagedException}.
 */
final class SealedBlobs implements BlobStore {
  private static final int BUFFER_BYTES = 256 << 10;

  private final BlobStore raw;
  private final KeyRing keys;
  private final SealedFiles files;

  SealedBlobs(BlobStore raw, KeyRing keys) {
    this.raw = raw;
    this.keys = keys;
    this.files = new SealedFiles(raw, keys::epoch);
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    long nowNanos = System.nanoTime();
    int epoch = keys.epochToWrite();
    BlobWriter writer = writer(key, epoch, raw);
    return key.startsWith(StoreFile.PACK.folder())
        ? new PackFile(key, epoch, nowNanos, writer)
        : writer;
  }

  /** A pack may take hours to fill, and so appear after a re-encryption has listed the others. */
  private final class PackFile implements BlobWriter {
    private final String key;
    private final int epoch;
    private final BlobWriter writer;

    /** A time before the keys were last read, and found unchanged. */
    private long checkedNanos;

    PackFile(String key, int epoch, long checkedNanos, BlobWriter writer) {
      this.checkedNanos = checkedNanos;
      this.key = key;
      this.epoch = epoch;
      this.writer = writer;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      writer.write(bytes, offset, length);
    }

    @Override
    public long length() {
      return writer.length();
    }

    @Override
    public boolean hasOldKey() throws IOException {
      long nowNanos = System.nanoTime();
      if (nowNanos - checkedNanos >= KeyRing.PACK_CHECK_INTERVAL.toNanos()) {
        if (keys.epochNow() > epoch) {
          return true;
        }
        checkedNanos = nowNanos;
      }
      return false;
    }

    @Override
    public void commit() throws IOException {
      keys.epochNow(); // publishes nothing if this process has lost its key
      writer.commit();
      if (keys.epochNow() > epoch) {
        reencrypt(key);
        deleteOlder(key);
      }
    }

    @Override
    public void close() throws IOException {
      writer.close();
    }
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    return writer(key, keys.epochToWrite(), raw.createLosable(key));
  }

  private BlobWriter writer(String file, int epoch, BlobStore target) throws IOException {
    return writer(file, epoch, target.create(file));
  }

  private BlobWriter writer(String file, int epoch, BlobWriter raw) throws IOException {
    byte[] header = SealedLayout.newHeader(epoch);
    return new SealedWriter(raw, header, SealedLayout.key(keys, file, header));
  }

  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
    return raw.replace(key, before, bytes == null ? null : seal(key, bytes));
  }

  @Override
  public boolean createAll(SequencedMap<String, byte[]> values) throws IOException {
    SequencedMap<String, byte[]> sealed = new LinkedHashMap<>();
    for (Map.Entry<String, byte[]> value : values.entrySet()) {
      sealed.put(value.getKey(), seal(value.getKey(), value.getValue()));
    }
    return raw.createAll(sealed);
  }

  private byte[] seal(String key, byte[] bytes) throws IOException {
    MemoryBlobs sealed = new MemoryBlobs();
    try (BlobWriter writer = writer(key, keys.epochToWrite(), sealed)) {
      writer.write(bytes, 0, bytes.length);
      writer.commit();
    }
    return Blobs.readAll(sealed, key, Integer.MAX_VALUE);
  }

  /** Copies a blob into a new file with the current key, and returns the bytes copied. */
  long reencrypt(String key) throws IOException {
    int epoch = keys.epochToWrite();
    byte[] buffer = new byte[BUFFER_BYTES];
    try (Blob from = open(key);
        BlobWriter to = writer(SealedFiles.file(key, epoch), epoch, raw)) {
      Blobs.willReadAll(from);
      long size = from.size();
      for (long at = 0; at < size; at += BUFFER_BYTES) {
        int count = (int) Math.min(BUFFER_BYTES, size - at);
        from.read(at, buffer, 0, count);
        to.write(buffer, 0, count);
      }
      to.commit();
      return size;
    } catch (FileAlreadyExistsException e) {
      return 0; // a pack's writer and a re-encryption have both set out to copy it
    }
  }

  /** Deletes the files of a blob that are under older keys than its newest one. */
  void deleteOlder(String key) throws IOException {
    String newest = files.newest(key);
    for (String file : files.all(key)) {
      if (!file.equals(newest)) {
        // The writer of the newest file may have been killed before it synced the directory.
        raw.sync(SealedFiles.folder(key));
        raw.delete(file);
      }
    }
  }

  @Override
  public Blob open(String key) throws IOException {
    return files.with(key, file -> open(key, raw.open(file), file));
  }

  @Override
  public @Nullable Blob openAnew(String key) throws IOException {
    return open(key, raw::openAnew);
  }

  @Override
  public @Nullable Blob openHealed(String key) throws IOException {
    return open(key, raw::openHealed);
  }

  private interface Opening {
    @Nullable Blob open(String file) throws IOException;
  }

  private @Nullable Blob open(String key, Opening opening) throws IOException {
    return files
        .with(
            key,
            file -> {
              Blob blob = opening.open(file);
              return Optional.ofNullable(blob == null ? null : open(key, blob, file));
            })
        .orElse(null);
  }

  private Blob open(String key, Blob blob, String file) throws IOException {
    try {
      byte[] header = header(key, blob);
      return new SealedBlob(key, blob, SealedLayout.key(keys, file, header));
    } catch (IOException | RuntimeException e) {
      blob.close();
      throw e;
    }
  }

  /** The epoch of the key that a file is encrypted with. */
  int epoch(String key) throws IOException {
    return files.with(
        key,
        file -> {
          try (Blob blob = raw.open(file)) {
            return SealedLayout.epoch(header(key, blob));
          }
        });
  }

  /** Whether a file starts with the header of an encrypted file. */
  static boolean isSealed(BlobStore raw, String key) throws IOException {
    try (Blob blob = raw.open(key)) {
      header(key, blob);
      return true;
    } catch (DamagedException e) {
      return false;
    }
  }

  static byte[] header(String key, Blob blob) throws IOException {
    byte[] header = new byte[SealedLayout.HEADER_LENGTH];
    try {
      blob.read(0, header, 0, header.length);
    } catch (EOFException e) {
      throw new DamagedException(key, "unexpected end of file");
    }
    SealedLayout.check(key, header);
    return header;
  }

  @Override
  public boolean exists(String key) throws IOException {
    return raw.exists(key) || (SealedFiles.isRenamedOnRewrite(key) && !files.all(key).isEmpty());
  }

  @Override
  public long size(String key) throws IOException {
    return SealedLayout.plainLength(files.with(key, raw::size));
  }

  @Override
  public long stamp(String key) throws IOException {
    return files.with(key, raw::stamp);
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    return files.list(prefix);
  }

  @Override
  public void delete(String key) throws IOException {
    raw.delete(key);
    // A listing can reveal another process's re-encryption before the new key has been read.
    if (SealedFiles.isRenamedOnRewrite(key)
        && (keys.epoch() > 1 || files.wasListedAsRenamed(key))) {
      for (String file : files.all(key)) {
        raw.delete(file);
      }
    }
  }

  @Override
  public List<String> listEnd(String prefix) throws IOException {
    return raw.listEnd(prefix);
  }

  @Override
  public void rememberLast(String key) {
    raw.rememberLast(key);
  }

  @Override
  public void sync(String prefix) throws IOException {
    raw.sync(prefix);
  }
}
