package io.intarsia.library.deploy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.cache.TransferBatches;
import io.intarsia.library.checkout.GuestSectors;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.Group;
import io.intarsia.library.transfer.Pipe;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.object.StoredObject;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * A disk on a server. Its block map is fetched into memory, and its chunks are transferred
 * compressed.
 */
final class ServerOrigin implements Origin {
  /** Chunks per call: at most 256 MiB at the default chunk size. */
  private static final int CALL_CHUNKS = 4096;

  /** The approximate heap overhead of an object. */
  private static final int ENTRY_BYTES = 128;

  private final Server server;
  private final Fingerprint manifest;
  private final StoredDisk disk;
  private final Map<Fingerprint, byte[]> objects = new HashMap<>();
  private long objectBytes;
  private final Head head;

  /** The header that precedes the objects of a map. */
  private record Head(boolean isKeyed, int sectorBytes) {}

  ServerOrigin(Server server, DeployRequest request) throws IOException {
    this.server = server;
    this.manifest = Fingerprint.parse(server.version().summary().id());
    int number = Origin.number(request, name(), server.version().disks().size());
    this.head = fetch(manifest, number);
    Fingerprint id = ImageManifest.get(this::object, manifest).disks().get(number);
    this.disk = new StoredDisk(number, id, DiskManifest.get(this::object, id));
  }

  private Head fetch(Fingerprint version, int number) throws IOException {
    Head[] fetched = new Head[1];
    server
        .retries()
        .run(() ->
            Pipe.run(
                out -> server.contents().map(version.toHex(), number, out),
                in -> fetched[0] = read(new DataInputStream(in)),
                _ -> {}));
    return fetched[0];
  }

  private Head read(DataInputStream in) throws IOException {
    Head read = new Head(in.readBoolean(), in.readInt());
    try (FrameCodec codec = new FrameCodec(1)) {
      TransferBatches.read(in, batch -> TransferBatches.open(batch, codec, this::keep));
    }
    return read;
  }

  private void keep(Fingerprint name, byte[] bytes, int offset, int length) throws IOException {
    if (objects.put(name, Arrays.copyOfRange(bytes, offset, offset + length)) == null) {
      objectBytes += length + ENTRY_BYTES;
    }
    if (objectBytes > Budget.capacity() / 2) {
      throw new LibraryException(
          "the block maps for "
              + name()
              + " need more than half of the Java heap; use 'intarsia checkout' instead");
    }
  }

  private StoredObject object(Fingerprint name) throws IOException {
    byte[] encoded = objects.get(name);
    if (encoded == null) {
      throw new MissingChunkException(name);
    }
    return StoredObject.decode(encoded);
  }

  @Override
  public String name() {
    return image() + "@" + server.version().summary().version();
  }

  @Override
  public String image() {
    return server.version().summary().image();
  }

  @Override
  public Fingerprint manifest() {
    return manifest;
  }

  @Override
  public StoredDisk disk() {
    return disk;
  }

  @Override
  public BlockMap map() {
    return disk.manifest().blockMap(this::object);
  }

  @Override
  public GuestSectors sectors() {
    return new GuestSectors(head.sectorBytes);
  }

  @Override
  public StoreKeys keys() {
    return StoreKeys.none();
  }

  /** Keyed names are verified by the server, and a checksum guards the bytes in a cache. */
  @Override
  public @Nullable Fingerprints fingerprints() {
    return head.isKeyed ? null : Fingerprints.plain();
  }

  @Override
  public @Nullable ObjectSource objects(DeployedNote note) throws IOException {
    try {
      if (!note.manifest().equals(manifest) || note.disk() != disk.number()) {
        fetch(note.manifest(), note.disk());
      }
      return this::object;
    } catch (LibraryException | StoreException e) {
      return null; // removed, damaged, or not readable by this user
    }
  }

  /** Everything may differ: the file is compared with the chunks as they arrive. */
  @Override
  public DiskUpdate.Differences differences(ByteSource file, ExecutorService threads) {
    return (from, to) -> {
      RangeList all = new RangeList();
      all.add(from, to);
      return all;
    };
  }

  @Override
  public void write(WantedChunks wanted, ExecutorService threads) throws IOException {
    try (FrameCodec codec = new FrameCodec(1)) {
      while (wanted.pieces() > 0) {
        server.retries().run(() -> fetch(wanted, codec));
      }
    }
  }

  private void fetch(WantedChunks wanted, FrameCodec codec) throws IOException {
    List<Fingerprint> asked = wanted.first(CALL_CHUNKS);
    TransferBatches.fetch(
        server.contents(),
        manifest.toHex(),
        asked,
        batch -> {
          if (!TransferBatches.openVerified(
              batch, codec, fingerprints(), _ -> true, wanted::write)) {
            throw Group.malformed();
          }
        });
    if (asked.stream().anyMatch(wanted::has)) {
      throw Group.malformed();
    }
  }

  @Override
  public OptionalLong checkOut(Path file, Progress progress) {
    return OptionalLong.empty();
  }
}
