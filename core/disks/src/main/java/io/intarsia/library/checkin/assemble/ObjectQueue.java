package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.work.Budget;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores objects in order, without waiting for the SHA-256 of a content. That is an attribute, so
 * the fingerprint is known at once. Later objects may reference the content, and queue behind it.
 */
final class ObjectQueue {
  private static final int MAX_BYTES = Budget.scaled(8 << 20);

  private final Inserter inserter;
  private final SequencedMap<Fingerprint, Queued> queue = new LinkedHashMap<>();
  private long bytes;

  private record Queued(StoredObject object, @Nullable PendingDigest sha256) {
    long bytes() {
      long references = (long) object.objectRefs().size() + object.chunkRefs().size();
      return object.body().length + references * Fingerprint.LENGTH;
    }

    boolean isReady() {
      return sha256 == null || sha256.isDone();
    }

    StoredObject await() throws IOException {
      return sha256 == null ? object : object.withAttributes(sha256.await());
    }
  }

  ObjectQueue(Inserter inserter) {
    this.inserter = inserter;
  }

  /** Whether an object is queued or stored. A stored one is referenced for the commit. */
  boolean reference(Fingerprint object) throws IOException {
    return queue.containsKey(object) || inserter.reference(object);
  }

  Fingerprint put(StoredObject object) throws IOException {
    if (queue.isEmpty()) {
      return inserter.putObject(object);
    }
    Fingerprint fingerprint = inserter.fingerprint(object);
    if (!reference(fingerprint)) {
      add(fingerprint, object, null);
    }
    return fingerprint;
  }

  /** Adds an object that is neither queued nor stored, with the digest to attach, if any. */
  void add(Fingerprint fingerprint, StoredObject object, @Nullable PendingDigest sha256)
      throws IOException {
    Queued queued = new Queued(object, sha256);
    queue.put(fingerprint, queued);
    bytes += queued.bytes();
    while (!queue.isEmpty() && (bytes > MAX_BYTES || queue.firstEntry().getValue().isReady())) {
      storeFirst();
    }
  }

  /** Waits for the digests and stores all objects. */
  void flush() throws IOException {
    while (!queue.isEmpty()) {
      storeFirst();
    }
  }

  private void storeFirst() throws IOException {
    Queued first = queue.pollFirstEntry().getValue();
    bytes -= first.bytes();
    inserter.putObject(first.await());
  }
}
