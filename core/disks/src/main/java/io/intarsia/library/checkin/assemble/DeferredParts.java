package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Objects and chunks that are produced when they are read. Their fingerprints are serial numbers.
 */
final class DeferredParts implements ChunkReader {
  private final Map<Fingerprint, IoSupplier<StoredObject>> objects = new ConcurrentHashMap<>();
  private final Map<Fingerprint, IoSupplier<byte[]>> chunks = new ConcurrentHashMap<>();
  private final AtomicLong count = new AtomicLong();

  Fingerprint put(StoredObject object) {
    return add(objects, () -> object);
  }

  /** Names an object that the {@code writer} will {@link #put}. */
  Fingerprint object(IoSupplier<Fingerprint> writer) {
    return add(objects, () -> readObject(writer.get()));
  }

  Fingerprint chunk(IoSupplier<byte[]> bytes) {
    return add(chunks, bytes);
  }

  private <T> Fingerprint add(Map<Fingerprint, IoSupplier<T>> parts, IoSupplier<T> part) {
    long number = count.incrementAndGet();
    Fingerprint name = Fingerprint.ofWords(number, number, number, number);
    parts.put(name, part);
    return name;
  }

  private static <T> T get(Map<Fingerprint, IoSupplier<T>> parts, Fingerprint name)
      throws IOException {
    try {
      return Objects.requireNonNull(parts.get(name)).get();
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      throw new LibraryException("a file is unreadable: " + e.getMessage(), e);
    }
  }

  @Override
  public StoredObject readObject(Fingerprint name) throws IOException {
    StoredObject object = get(objects, name);
    objects.put(name, () -> object);
    return object;
  }

  @Override
  public byte[] readChunk(Fingerprint name) throws IOException {
    return get(chunks, name);
  }

  @Override
  public void readChunk(Fingerprint name, int from, byte[] into, int offset, int length)
      throws IOException {
    System.arraycopy(readChunk(name), from, into, offset, length);
  }

  @Override
  public @Nullable Place locate(Fingerprint name) {
    return null;
  }

  @Override
  public int readFrame(FrameId frame, byte[] into) {
    throw new UnsupportedOperationException("nothing is stored");
  }

  @Override
  public Fingerprints fingerprints() {
    throw new UnsupportedOperationException("nothing is hashed");
  }
}
