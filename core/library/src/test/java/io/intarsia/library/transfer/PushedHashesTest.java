package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.manifest.Kinds;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.object.StoredObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores may disagree on whether they know a file's SHA-256, and a sender's may be wrong. */
class PushedHashesTest {
  private static final byte[] NO_HASH = new byte[0];

  @TempDir static Path disks;
  private static LibraryServices original;

  @TempDir Path directory;
  private LibraryServices copy;
  private LibraryServices user;

  /** The contents of the first version. */
  private final List<Fingerprint> contents = new ArrayList<>();

  @BeforeAll
  static void checkIn() throws IOException {
    Shell.run(
        disks,
        """
        mkdir tree
        for n in 1 2 3; do seq ${n}000000 ${n}030000 >tree/file$n; truncate -s 400k tree/file$n; done
        for v in 1 2; do
          for n in 1 2 3; do echo $v >>tree/file$n; done
          sha256sum tree/* | cut -c1-64 >sums$v
          mke2fs -q -t ext4 -d tree v$v 3m
        done
        """);
    original = LibraryServices.of(Libraries.create(disks.resolve("store"), 1 << 16));
    Stores.checkIn(original, disks.resolve("v1"), "web", null, "first");
    Stores.checkIn(original, disks.resolve("v2"), "web", null, "second");
  }

  @AfterAll
  static void closeOriginal() throws IOException {
    original.close();
  }

  @BeforeEach
  void createCopy() throws IOException {
    copy = LibraryServices.of(Libraries.create(directory.resolve("copy"), 1 << 16));
    user = LibraryServices.of(Libraries.forUser(copy, new Principal("builder", Set.of(), false)));
  }

  @AfterEach
  void closeCopy() throws IOException {
    user.close();
    copy.close();
  }

  @Test
  void anOrdinarySendersHashesAreComputedAgain() throws IOException {
    pushFirstVersion(new byte[Fingerprint.LENGTH]);
    assertThat(hashes(1)).isEqualTo(Files.readAllLines(disks.resolve("sums1")));
  }

  @Test
  void pushesADeltaToAStoreThatLacksTheHashes() throws IOException {
    pushFirstVersion(NO_HASH);
    assertThat(hashes(1)).isEmpty();
    assertThat(Stores.push(original, "web@2", user).sentBytes()).isLessThan(10_000);
    assertSecondVersion();
  }

  @Test
  void pullsFromAStoreThatLacksTheHashes() throws IOException {
    pushFirstVersion(NO_HASH);
    Stores.push(original, "web@2", user);
    try (LibraryServices third =
        LibraryServices.of(Libraries.create(directory.resolve("third"), 1 << 16))) {
      Stores.push(original, "web@1", third);
      assertThatThrownBy(() -> push(inexactSender(user), 2, third))
          .hasMessageContaining("upgrade this client");
      push(user.transfer(), 2, third);
      Stores.assertStored(third, "web@2", disks.resolve("v2"));
    }
  }

  private void assertSecondVersion() throws IOException {
    Stores.assertStored(copy, "web@2", disks.resolve("v2"));
    assertThat(hashes(2)).isEqualTo(Files.readAllLines(disks.resolve("sums2")));
  }

  private List<String> hashes(int version) throws IOException {
    List<String> hashes = new ArrayList<>();
    copy.search(
        new SearchQuery(null, null, null, true),
        hit -> {
          if (hit.version() == version && hit.file().sha256() != null) {
            hashes.add(hit.file().sha256());
          }
        });
    return hashes;
  }

  private static void push(Transfer from, int version, LibraryServices to) throws IOException {
    new PushVersion(from, to.transfer(), Progress.none())
        .run(new ImageReference("web", version), null);
  }

  /** Pushes with this hash in place of each file's own. */
  private void pushFirstVersion(byte[] hash) throws IOException {
    Transfer from = original.transfer();
    SentVersion version = from.offer(new ImageReference("web", 1)).version();
    ByteArrayOutputStream batches = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(batches);
    try (Workspace store = new Workspace(disks.resolve("store"));
        FrameCodec codec = new FrameCodec(1)) {
      ChunkReader reader = store.store().reader();
      for (Group group : groups(list -> from.needed(version.id(), List.of(), list))) {
        for (Group.Item item : group.items()) {
          byte[] bytes =
              group.kind() == Group.Kind.OBJECTS
                  ? withHash(reader.readObject(item.name()), hash).encode()
                  : reader.readChunk(item.name());
          Group one = group.with(List.of(new Group.Item(item.name(), bytes.length)));
          new TransferBatch.Packer(codec).pack(one, _ -> bytes).write(out);
        }
      }
    }
    Group.writeEnd(out);
    user.transfer().put(List.of(), new ByteArrayInputStream(batches.toByteArray()));
    user.transfer().finish(version, List.of(), "web", Progress.none());
  }

  private StoredObject withHash(StoredObject object, byte[] hash) {
    if (object.kind() != Kinds.CONTENT) {
      return object;
    }
    contents.add(object.fingerprint());
    return object.withAttributes(hash);
  }

  /** Uses contents as delta bases, although their attributes may differ between stores. */
  private Transfer inexactSender(LibraryServices library) {
    Transfer real = library.transfer();
    InvocationHandler handler =
        (_, method, arguments) ->
            switch (method.getName()) {
              case "needed" -> {
                List<String> common =
                    ((List<?>) arguments[1]).stream().map(String::valueOf).toList();
                DataOutputStream out = new DataOutputStream((OutputStream) arguments[2]);
                for (Group group :
                    groups(list -> real.needed((String) arguments[0], common, list))) {
                  boolean areObjects = group.kind() == Group.Kind.OBJECTS;
                  new Group(group.kind(), areObjects ? contents : group.bases(), group.items())
                      .write(out);
                }
                Group.writeEnd(out);
                yield null;
              }
              default -> method.invoke(real, arguments);
            };
    return (Transfer)
        Proxy.newProxyInstance(
            Transfer.class.getClassLoader(), new Class<?>[] {Transfer.class}, handler);
  }

  private static List<Group> groups(IoConsumer<OutputStream> lister) throws IOException {
    List<Group> groups = new ArrayList<>();
    try (SpooledStream list = SpooledStream.of(lister);
        DataInputStream in = list.read()) {
      for (Group group = Group.read(in); group != null; group = Group.read(in)) {
        groups.add(group);
      }
    }
    return groups;
  }
}
