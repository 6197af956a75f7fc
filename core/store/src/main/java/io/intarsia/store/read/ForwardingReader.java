package io.intarsia.store.read;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoFunction;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Passes each read to another reader. */
public abstract class ForwardingReader implements ChunkReader {
  protected abstract <T> T forward(IoFunction<ChunkReader, T> reading) throws IOException;

  private void run(IoConsumer<ChunkReader> action) throws IOException {
    forward(reader -> {
      action.accept(reader);
      return true;
    });
  }

  @Override
  public @Nullable Place locate(Fingerprint fingerprint) throws IOException {
    return forward(reader -> Optional.ofNullable(reader.locate(fingerprint))).orElse(null);
  }

  @Override
  public int readFrame(FrameId frame, byte[] into) throws IOException {
    return forward(reader -> reader.readFrame(frame, into));
  }

  @Override
  public byte[] readOtherCopy(Fingerprint chunk, FrameId failed, DamagedException failure)
      throws IOException {
    return forward(reader -> reader.readOtherCopy(chunk, failed, failure));
  }

  @Override
  public byte[] readChunk(Fingerprint fingerprint) throws IOException {
    return forward(reader -> reader.readChunk(fingerprint));
  }

  @Override
  public void readChunk(Fingerprint fingerprint, int from, byte[] into, int offset, int length)
      throws IOException {
    run(reader -> reader.readChunk(fingerprint, from, into, offset, length));
  }

  @Override
  public void readChunk(Fingerprint fingerprint, int from, ByteBuffer into) throws IOException {
    run(reader -> reader.readChunk(fingerprint, from, into));
  }

  @Override
  public boolean decodeToReadCache(Fingerprint chunk) throws IOException {
    return forward(reader -> reader.decodeToReadCache(chunk));
  }

  @Override
  public void decode(Fingerprint chunk) throws IOException {
    run(reader -> reader.decode(chunk));
  }

  @Override
  public void fetch(Set<FrameId> wanted, boolean isTrace, BooleanSupplier proceed)
      throws IOException {
    run(reader -> reader.fetch(wanted, isTrace, proceed));
  }

  @Override
  public void reportDamage(FrameId frame) throws IOException {
    run(reader -> reader.reportDamage(frame));
  }

  @Override
  public StoredObject readObject(Fingerprint fingerprint) throws IOException {
    return forward(reader -> reader.readObject(fingerprint));
  }
}
