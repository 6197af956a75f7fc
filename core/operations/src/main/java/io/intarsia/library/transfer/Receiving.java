package io.intarsia.library.transfer;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.Kinds;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.store.Inserter;
import io.intarsia.store.SimilarChunk;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.match.BaseFinder;
import io.intarsia.store.object.StoredObject;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores received data after verifying it against its names. Decompression and hashing use several
 * threads; one thread stores.
 */
final class Receiving {
  private static final byte[] NONE = new byte[0];

  private final SharedNames names;
  private final Reach reach;
  private final Inserter inserter;
  private final boolean isTrusted;
  private final FileHashes hashes;
  private final List<SentNames.Entry> entries = new ArrayList<>();
  private final NameSet arrived = new NameSet();
  private final ArrayDeque<byte[]> freeBuffers = new ArrayDeque<>();
  private boolean hasPendingChunks;

  /** A decompressed group that matches its names, and the buffer that it borrowed. */
  private sealed interface Unpacked {
    byte[] buffer();
  }

  private record Chunks(Group group, byte[] plain, BaseFinder bases, byte[] buffer)
      implements Unpacked {}

  private record Decoded(Group group, List<StoredObject> objects, byte[] buffer)
      implements Unpacked {}

  /**
   * The sender may refer to {@code reach}. Its objects keep their attributes only if it is trusted.
   */
  Receiving(SharedNames names, Reach reach, Inserter inserter, boolean isTrusted) {
    this.names = names;
    this.reach = reach;
    this.inserter = inserter;
    this.isTrusted = isTrusted;
    this.hashes = new FileHashes(names);
  }

  /** Stores all complete batches; returns why the last was incomplete, or null. */
  @Nullable IOException receive(DataInputStream in) throws IOException {

    try (FrameCodec codec = new FrameCodec(1);
        OrderedWork<Unpacked> work =
            new OrderedWork<>(
                "receive", Budget.OPERATION_BYTES, Sending::groupsInFlight, this::store)) {
      IOException end = null;
      try {
        for (TransferBatch next = TransferBatch.read(in);
            next != null;
            next = TransferBatch.read(in)) {
          TransferBatch batch = next;
          requireAll(batch.group().bases());
          work.awaitCapacity();
          byte[] buffer = freeBuffers.isEmpty() ? new byte[Group.MAX_BYTES] : freeBuffers.pop();
          work.submit(() -> open(batch, codec, buffer));
        }
      } catch (LibraryException | StoreException e) {
        throw e;
      } catch (IOException e) {
        end = e;
      }
      work.drain();
      return end;
    }
  }

  List<SentNames.Entry> entries() {
    return entries;
  }

  private Unpacked open(TransferBatch batch, FrameCodec codec, byte[] buffer) throws IOException {
    Group group = batch.group();
    if (group.kind() != Group.Kind.OBJECTS) {
      BaseFinder bases = new BaseFinder();
      TransferBatch.Bytes sampled =
          name -> {
            byte[] base = names.chunk(name);
            bases.add(name, base, 0, base.length);
            return base;
          };
      byte[] plain = batch.unpack(sampled, codec, buffer);
      group.verifyChunks(plain);
      return new Chunks(group, plain, bases, buffer);
    }
    try {
      byte[] plain = batch.unpack(name -> names.get(name).encode(), codec, buffer);
      return new Decoded(group, group.decodeObjects(plain), buffer);
    } catch (LibraryException | InvalidObjectException e) {
      for (Fingerprint base : group.bases()) {
        if (Kinds.mayHaveAttributes(names.get(base).kind())) {
          throw new LibraryException(
              "the data was compressed against metadata that differs at the destination; upgrade this client",
              e);
        }
      }
      throw e;
    }
  }

  private void store(Unpacked unpacked) throws IOException {
    switch (unpacked) {
      case Chunks chunks -> storeChunks(chunks.group, chunks.plain, chunks.bases);
      case Decoded decoded -> storeObjects(decoded);
    }
    freeBuffers.push(unpacked.buffer());
  }

  private void storeChunks(Group group, byte[] plain, BaseFinder bases) throws IOException {
    long bytes = group.bytes();
    int at = 0;
    for (Group.Item item : group.items()) {
      Fingerprint local = names.localChunk(item.name());
      if (group.kind() == Group.Kind.BLOCKS) {
        inserter.putBlocks(local, plain, at, item.length());
      } else {
        Fingerprint base = bases.find(plain, at, item.length());
        SimilarChunk similar =
            base == null ? null : new SimilarChunk(names.localChunk(base), bytes - at);
        inserter.putChunk(local, plain, at, item.length(), () -> similar);
      }
      arrived(item.name(), item.name());
      at += item.length();
    }
    hasPendingChunks = true;
  }

  private void storeObjects(Decoded decoded) throws IOException {
    if (hasPendingChunks
        && !isTrusted
        && decoded.objects.stream().anyMatch(Receiving::claimsHash)) {
      inserter.checkpoint(); // hashing reads the chunks back
      hasPendingChunks = false;
    }
    for (int i = 0; i < decoded.objects.size(); i++) {
      storeObject(decoded.group.items().get(i).name(), decoded.objects.get(i));
    }
  }

  private static boolean claimsHash(StoredObject object) {
    return object.kind() == Kinds.CONTENT && object.attributes().length > 0;
  }

  private void storeObject(Fingerprint name, StoredObject object) throws IOException {
    requireAll(object.objectRefs());
    requireAll(object.chunkRefs());
    StoredObject local = names.toLocal(object);
    if (!isTrusted || !Kinds.mayHaveAttributes(object.kind())) {
      boolean needsHash = claimsHash(object) && !inserter.known(inserter.fingerprint(local));
      local = local.withAttributes(needsHash ? hashes.of(object) : NONE);
    }
    Fingerprint localName = inserter.putObject(local);
    names.learn(name, object, localName);
    arrived(name, localName);
  }

  private void requireAll(List<Fingerprint> references) throws LibraryException {
    for (Fingerprint reference : references) {
      if (!arrived.contains(reference)) {
        reach.requireAll(List.of(reference));
      }
    }
  }

  private void arrived(Fingerprint name, Fingerprint local) {
    arrived.add(name);
    entries.add(new SentNames.Entry(name, local));
  }
}
