package io.intarsia.live;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Reserve;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An encrypted store shared by several hosts, each of which also has a local directory. */
final class SharedStore {
  private final Path home;
  private final StoreBackend store;
  private final byte[] key = TestKeys.hexadecimal(1);
  private final Set<String> present = ConcurrentHashMap.newKeySet();

  /** The addresses of the nodes that run an earlier release. */
  volatile List<String> olderNodes = List.of();

  volatile List<StoreNode> nodes = List.of();

  /** Creates the store and checks in the image. */
  SharedStore(Path home, CheckInRequest image) throws IOException {
    this.home = home;
    this.store = StoreBackend.of(home.resolve("store"));
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    try (Library library =
        Libraries.createEncrypted(store, options, Secret.of(key.clone())).library()) {
      library.checkIn(image, Progress.none());
    }
  }

  /** Makes all hosts appear to be gone. */
  void loseHosts() {
    present.clear();
  }

  /** Blocks all writes of records, like a database outage. */
  Coordination.Held lockRecords() throws IOException {
    return store.coordination().lock(Coordination.Lock.COMMIT);
  }

  Workspace workspace(String host) {
    return new Workspace(new Host(host, home.resolve(host)), () -> Secret.of(key.clone()));
  }

  Library open(String host) throws IOException {
    Path directory = home.resolve(host);
    Files.createDirectories(directory.resolve("tmp"));
    return Libraries.open(
        new Host(host, directory), () -> Secret.of(key.clone()), Principal.ofProcess());
  }

  private final class Host implements StoreBackend, StoreHost {
    private final String name;
    private final Path directory;

    Host(String name, Path directory) {
      this.name = name;
      this.directory = directory;
      present.add(id());
    }

    @Override
    public StoreHost host() {
      return this;
    }

    @Override
    public String id() {
      return "id of " + name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public Coordination.Held use(String what) {
      present.add(what);
      return () -> present.remove(what);
    }

    @Override
    public Set<String> present() {
      return present;
    }

    @Override
    public List<StoreNode> nodes() {
      return nodes;
    }

    @Override
    public List<String> olderNodes(int recordVersion) {
      return olderNodes;
    }

    @Override
    public Path directory() {
      return directory;
    }

    @Override
    public void prepare() throws IOException {
      store.prepare();
    }

    @Override
    public boolean exists() {
      return store.exists();
    }

    @Override
    public Coordination coordination() throws IOException {
      return store.coordination();
    }

    @Override
    public BlobStore blobs(String session) {
      return store.blobs(session);
    }

    @Override
    public long storedBytes(String folder) throws IOException {
      return store.storedBytes(folder);
    }

    @Override
    public Reserve reserve() {
      return store.reserve();
    }
  }
}
