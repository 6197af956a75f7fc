package io.intarsia.library.transfer;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.store.Inserter;
import io.intarsia.store.SimilarChunk;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.object.StoredObject;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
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
  private final boolean keepsAttributes;
  private final List<SentNames.Entry> entries = new ArrayList<>();
  private final NameSet arrived = new NameSet();
  private final ArrayDeque<byte[]> freeBuffers = new ArrayDeque<>();

  /** A decompressed group whose chunks have been verified, and the buffer that it borrowed. */
  private record Unpacked(Group group, byte[] plain, byte[] buffer) {}

  /** The sender may refer to {@code reach}; kept attributes are trusted without verification. */
  Receiving(SharedNames names, Reach reach, Inserter inserter, boolean keepsAttributes) {
    this.names = names;
    this.reach = reach;
    this.inserter = inserter;
    this.keepsAttributes = keepsAttributes;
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
    boolean areObjects = group.kind() == Group.Kind.OBJECTS;
    byte[] plain =
        batch.unpack(areObjects ? name -> names.get(name).encode() : names::chunk, codec, buffer);
    if (!areObjects) {
      group.verifyChunks(plain);
    }
    return new Unpacked(group, plain, buffer);
  }

  private void store(Unpacked unpacked) throws IOException {
    Group group = unpacked.group;
    long bytes = group.bytes();
    int at = 0;
    for (int i = 0; i < group.items().size(); i++) {
      Group.Item item = group.items().get(i);
      if (group.kind() == Group.Kind.OBJECTS) {
        storeObject(item.name(), Arrays.copyOfRange(unpacked.plain, at, at + item.length()));
      } else {
        storeChunk(group, i, unpacked.plain, at, bytes - at);
      }
      at += item.length();
    }
    freeBuffers.push(unpacked.buffer);
  }

  private void storeChunk(Group group, int number, byte[] plain, int at, long run)
      throws IOException {
    Group.Item item = group.items().get(number);
    Fingerprint local = names.localChunk(item.name());
    if (group.kind() == Group.Kind.BLOCKS) {
      inserter.putBlocks(local, plain, at, item.length());
    } else {
      inserter.putChunk(local, plain, at, item.length(), () -> resembled(group, number, run));
    }
    arrived(item.name(), item.name());
  }

  /** Bases are listed in the order of the items that resemble them. */
  private @Nullable SimilarChunk resembled(Group group, int number, long run) {
    int count = group.bases().size();
    if (count == 0) {
      return null;
    }
    Fingerprint base = group.bases().get((int) ((long) number * count / group.items().size()));
    return new SimilarChunk(names.localChunk(base), run);
  }

  private void storeObject(Fingerprint name, byte[] encoded) throws IOException {
    StoredObject object = StoredObject.decode(encoded);
    if (!Fingerprint.ofObject(encoded, 0, object.identityLength(encoded)).equals(name)) {
      throw Group.malformed();
    }
    requireAll(object.objectRefs());
    requireAll(object.chunkRefs());
    StoredObject local = names.toLocal(keepsAttributes ? object : object.withAttributes(NONE));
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
