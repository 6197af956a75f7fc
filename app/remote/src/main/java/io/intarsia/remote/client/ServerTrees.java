package io.intarsia.remote.client;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.TreeSource;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.StoredObject;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Reads the file trees of a server's versions, with the likely next objects or chunks in each
 * request.
 */
final class ServerTrees implements TreeSource, ChunkReader {
  private final LibraryServices server;

  /** The ids of the versions that were looked up, the latest first. */
  private final CopyOnWriteArrayList<String> versions = new CopyOnWriteArrayList<>();

  private final ServerParts objects;
  private final ServerParts chunks;
  private final NextObjects nextObjects;
  private final NextChunks nextChunks;

  ServerTrees(LibraryServices server) {
    this.server = server;
    this.objects = new ServerParts(server, versions, true);
    this.chunks = new ServerParts(server, versions, false);
    this.nextObjects = new NextObjects(objects::cached);
    this.nextChunks = new NextChunks(chunks::lacks);
  }

  @Override
  public Found find(ImageReference image) throws IOException {
    VersionSummary version = server.show(image).summary();
    if (!versions.contains(version.id())) {
      versions.addFirst(version.id());
    }
    return new Found(version.image() + "@" + version.version(), Fingerprint.parse(version.id()));
  }

  @Override
  public ChunkReader reader() {
    return this;
  }

  /** A server keeps nothing between calls, so reading a removed version may fail. */
  @Override
  public Closeable keep(Fingerprint manifest) {
    return () -> {};
  }

  @Override
  public void prefetch(List<ContentId> contents) throws IOException {
    List<Fingerprint> lists =
        contents.stream()
            .filter(each -> each.kind() == ContentId.Kind.LIST)
            .map(ContentId::requireFingerprint)
            .toList();
    List<Fingerprint> names = new ArrayList<>();
    for (int i = 0; i < contents.size() && names.size() < NextChunks.MAX_KNOWN; i++) {
      Fingerprint name = contents.get(i).fingerprint();
      if (name != null && contents.get(i).kind() == ContentId.Kind.LIST) {
        // A huge file has its chunks in further objects, and is predicted like any other.
        byte[] list =
            objects.read(
                name,
                () -> lists.stream().skip(lists.indexOf(name)).filter(objects::lacks).toList());
        names.addAll(StoredObject.decode(list).chunkRefs());
      } else if (name != null) {
        names.add(name);
      }
    }
    nextChunks.announce(names);
  }

  private byte[] chunk(Fingerprint name) throws IOException {
    return chunks.read(name, () -> nextChunks.afterMiss(name));
  }

  @Override
  public StoredObject readObject(Fingerprint name) throws IOException {
    StoredObject object = StoredObject.decode(objects.read(name, nextObjects::afterMiss));
    nextObjects.wasRead(object);
    nextChunks.wasRead(object);
    return object;
  }

  @Override
  public byte[] readChunk(Fingerprint name) throws IOException {
    return chunk(name).clone();
  }

  @Override
  public void readChunk(Fingerprint name, int from, byte[] into, int offset, int length)
      throws IOException {
    byte[] chunk = chunk(name);
    if (length > chunk.length - from) {
      throw new InvalidObjectException("chunk " + name + " is shorter than its file requires");
    }
    System.arraycopy(chunk, from, into, offset, length);
  }

  /** Only the server knows where its data is. */
  @Override
  public @Nullable Place locate(Fingerprint name) {
    return null;
  }

  @Override
  public int readFrame(FrameId frame, byte[] into) throws IOException {
    throw new LibraryException(LocalServices.REFUSAL);
  }

  @Override
  public Fingerprints fingerprints() {
    throw new UnsupportedOperationException(LocalServices.REFUSAL);
  }

  @Override
  public void close() {}
}
