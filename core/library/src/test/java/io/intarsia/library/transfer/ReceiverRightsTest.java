package io.intarsia.library.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.Renaming;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.object.StoredObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A receiver reveals nothing that a user may not read, and accepts only valid versions. */
@Tag("slow")
class ReceiverRightsTest {
  private static final byte[] NONE = new byte[0];

  @TempDir static Path disks = Path.of("");
  @TempDir Path directory = Path.of("");
  private LibraryServices administrator;
  private LibraryServices user;
  private Transfer receiver;
  private SentVersion secret;

  @BeforeAll
  static void makeDisks() throws IOException {
    Stores.makeDisks(disks);
  }

  @BeforeEach
  void create() throws IOException {
    administrator = LibraryServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    Stores.checkIn(administrator, disks.resolve("v1"), "secret", null, "hidden");
    secret = administrator.transfer().offer(new ImageReference("secret", null)).version();
    user =
        LibraryServices.of(
            Libraries.forUser(administrator, new Principal("anna.test", Set.of(), false)));
    receiver = user.transfer();
  }

  @AfterEach
  void close() throws IOException {
    user.close();
    administrator.close();
  }

  @Test
  void reportsInaccessibleDataAsMissing() throws IOException {
    byte[] name = Fingerprint.parse(secret.id()).toBytes();
    assertThat(receiver.known(List.of(secret.id()))).isEmpty();
    assertThat(receiver.missing(List.of(), new ByteArrayInputStream(name))).containsExactly(1);
    assertThat(administrator.transfer().missing(List.of(), new ByteArrayInputStream(name)))
        .containsExactly(0);
    assertThatThrownBy(() -> receiver.missing(List.of(secret.id()), new ByteArrayInputStream(name)))
        .hasMessageContaining("no version with the ID");
    assertThatThrownBy(() -> receiver.finish(secret, List.of(), "mine", Progress.none()))
        .hasMessageContaining("is incomplete");
  }

  @Test
  void aUserChecksInFromAnotherMachine() throws IOException {
    Path disk = disks.resolve("v1");
    CheckInRequest request = CheckInRequest.builder("mine").file(disk).build();
    try (ClientCheckIn client =
        ClientCheckIn.begin(receiver, directory.resolve("temporary"), 1 << 16)) {
      client.checkIn(request, null, Progress.none()); // as if it had been interrupted
      client.send(client.checkIn(request, null, Progress.none()), Progress.none());
    }
    Stores.assertStored(administrator, "mine@1", disk);
  }

  /** A user who has the same data can push it, but must send all of it. */
  @Test
  void userMustResendDataThatOnlyOthersCanRead() throws IOException {
    try (LibraryServices own =
        LibraryServices.of(Libraries.create(directory.resolve("own"), 1 << 16))) {
      Stores.checkIn(own, disks.resolve("v1"), "mine", null, "own");
      Stores.checkIn(own, disks.resolve("v2"), "mine", null, "own");
      assertThat(Stores.push(own, "mine@1", user).sentBytes()).isGreaterThan(3_000_000);
      assertThat(Stores.push(own, "mine@2", user).sentBytes()).isLessThan(160_000);
      assertThat(user.image("mine").owner()).isEqualTo("anna.test");
    }
    Stores.assertStored(administrator, "mine@2", disks.resolve("v2"));
  }

  @Test
  void rejectsReferencesToInaccessibleObjects() throws IOException {
    Fingerprint hidden = Fingerprint.parse(secret.id());
    StoredObject object = new StoredObject((byte) 'I', List.of(hidden), List.of(), NONE, NONE);
    assertRejected(receiver, batch(Group.Kind.OBJECTS, List.of(), object.encode()));
    Fingerprint unknown = hidden.complement();
    StoredObject other = new StoredObject((byte) 'I', List.of(unknown), List.of(), NONE, NONE);
    assertRejected(receiver, batch(Group.Kind.OBJECTS, List.of(), other.encode()));
    assertRejected(receiver, batch(Group.Kind.OBJECTS, List.of(hidden), object.encode()));
  }

  @Test
  void rejectsCorruptOrTruncatedBatches() throws IOException {
    byte[] bytes = "some bytes".getBytes(StandardCharsets.US_ASCII);
    byte[] batch = batch(Group.Kind.CHUNKS, List.of(), bytes);
    batch[batch.length - 2]++;
    assertRejected(administrator.transfer(), batch);
    assertThatThrownBy(
            () -> receiver.put(List.of(), new ByteArrayInputStream(batch, 0, batch.length - 1)))
        .isInstanceOf(IOException.class);
  }

  /** All fingerprints are correct, but the objects do not form an image. */
  @Test
  void anInvalidVersionIsNotAdded() throws IOException {
    byte[] bytes = "some bytes".getBytes(StandardCharsets.US_ASCII);
    receiver.put(List.of(), new ByteArrayInputStream(batch(Group.Kind.CHUNKS, List.of(), bytes)));
    Fingerprint chunk = Fingerprint.ofChunk(bytes, 0, bytes.length);
    List<StoredObject> objects = new ArrayList<>();
    objects.add(new StoredObject((byte) 'I', List.of(), List.of(chunk), NONE, NONE));
    objects.add(new StoredObject((byte) 'D', List.of(), List.of(chunk), NONE, NONE));
    objects.add(
        new StoredObject(
            (byte) 'I', List.of(objects.get(1).fingerprint()), List.of(), new byte[4], NONE));
    byte[] oneDisk = {1, 0, 0, 0, 0};
    objects.add(
        new StoredObject(
            (byte) 'I', List.of(objects.get(1).fingerprint()), List.of(), oneDisk, NONE));
    for (StoredObject object : objects) {
      receiver.put(
          List.of(),
          new ByteArrayInputStream(batch(Group.Kind.OBJECTS, List.of(), object.encode())));
      SentVersion version = withId(object.fingerprint().toHex());
      assertThatThrownBy(() -> receiver.finish(version, List.of(), "none", Progress.none()))
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining("not a valid version");
    }
    assertThat(administrator.list()).hasSize(1);
  }

  /** gc follows every reference of a version, even those that no reader uses. */
  @Test
  void rejectsVersionsThatWouldBreakGc() throws IOException {
    byte[] bytes = "some bytes".getBytes(StandardCharsets.US_ASCII);
    Fingerprint chunk = Fingerprint.ofChunk(bytes, 0, bytes.length);
    receiver.put(List.of(), new ByteArrayInputStream(batch(Group.Kind.CHUNKS, List.of(), bytes)));
    List<StoredObject> objects = new ArrayList<>();
    Fingerprint disk =
        new DiskManifest(512, "none", List.of(), List.of(), Arrays.asList((Fingerprint) null), 0)
            .put(object -> add(objects, object));
    new ImageManifest(List.of(disk), List.of(), List.of(), null, null)
        .put(object -> add(objects, object));
    StoredObject good = objects.get(1);
    objects.add(new StoredObject(good.kind(), List.of(disk, chunk), List.of(), good.body(), NONE));
    objects.add(new StoredObject(good.kind(), List.of(disk), List.of(disk), good.body(), NONE));
    for (StoredObject object : objects) {
      receiver.put(
          List.of(),
          new ByteArrayInputStream(batch(Group.Kind.OBJECTS, List.of(), object.encode())));
    }
    for (StoredObject object : objects.subList(2, 4)) {
      assertThatThrownBy(() ->
              receiver.finish(
                  withId(object.fingerprint().toHex()), List.of(), "none", Progress.none()))
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining("not a valid version");
    }
    receiver.finish(withId(good.fingerprint().toHex()), List.of(), "none", Progress.none());
    assertThat(administrator.gc(false, Progress.none())).isNotNull();
  }

  /** A directory entry can carry the SHA-256 of a small file, which searches rely on. */
  @Test
  void rejectsAWrongHashInADirectory() throws IOException {
    Transfer own = administrator.transfer();
    try (Workspace store = new Workspace(directory.resolve("store"))) {
      Renaming.Names wrongHashes =
          new Renaming.Names() {
            @Override
            public Fingerprint object(Fingerprint name) throws IOException {
              StoredObject object =
                  Renaming.rename(store.objects().get(name), this).withAttributes(NONE);
              own.put(
                  List.of(),
                  new ByteArrayInputStream(batch(Group.Kind.OBJECTS, List.of(), object.encode())));
              return object.fingerprint();
            }

            @Override
            public Fingerprint chunk(Fingerprint chunk) {
              return chunk;
            }

            @Override
            public Fingerprint sha256(Fingerprint chunk) {
              return chunk.complement();
            }

            @Override
            public Fingerprint cell(Fingerprint cell, int offset, int length) {
              return cell;
            }
          };
      SentVersion version = withId(wrongHashes.object(Fingerprint.parse(secret.id())).toHex());
      assertThatThrownBy(() -> own.finish(version, List.of(), "none", Progress.none()))
          .hasMessageContaining("SHA-256 does not match");
    }
  }

  private static Fingerprint add(List<StoredObject> objects, StoredObject object) {
    objects.add(object);
    return object.fingerprint();
  }

  /** The sender's clock may be wrong. */
  @Test
  void theStoreSetsTheCheckInTime() throws IOException {
    Transfer own = administrator.transfer();
    SentVersion sent = withId(secret.id(), Instant.parse("2001-01-01T00:00:00Z"), null);
    assertThat(own.finish(sent, List.of(), "none", Progress.none()).added()).isTrue();
    // A retry, as after a lost response.
    assertThat(own.finish(sent, List.of(), "none", Progress.none()).added()).isFalse();
    assertThat(Instant.parse(administrator.versions("none").getFirst().created()))
        .isAfterOrEqualTo(secret.created());
  }

  /** An unreadable record would block all users of the store. */
  @Test
  void anUnencodableRecordIsRefused() throws IOException {
    List<StoredObject> objects = new ArrayList<>();
    Fingerprint disk =
        new DiskManifest(512, "none", List.of(), List.of(), Arrays.asList((Fingerprint) null), 0)
            .put(object -> add(objects, object));
    Fingerprint image =
        new ImageManifest(List.of(disk), List.of(), List.of(), null, null)
            .put(object -> add(objects, object));
    for (StoredObject object : objects) {
      receiver.put(
          List.of(),
          new ByteArrayInputStream(batch(Group.Kind.OBJECTS, List.of(), object.encode())));
    }
    Instant beforeEpoch = Instant.parse("1900-01-01T00:00:00Z");
    SentVersion old = withId(image.toHex(), beforeEpoch, "anna.test");
    assertThatThrownBy(() -> receiver.finish(old, List.of(), "none", Progress.none()))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("not a valid version");
    administrator.rebuildCatalog();
    assertThat(administrator.list()).hasSize(1);
  }

  private SentVersion withId(String id) {
    return withId(id, secret.created(), null);
  }

  private SentVersion withId(String id, Instant created, @Nullable String author) {
    return new SentVersion(
        id,
        "none",
        1,
        created,
        List.of(),
        author,
        null,
        List.of(),
        secret.sizes(),
        "raw",
        List.of(),
        List.of(),
        List.of(),
        0,
        List.of(),
        null,
        null,
        null,
        null,
        null);
  }

  private static void assertRejected(Transfer receiver, byte[] batch) {
    assertThatThrownBy(() -> receiver.put(List.of(), new ByteArrayInputStream(batch)))
        .isInstanceOf(LibraryException.class);
  }

  /** Packs the bytes with their correct fingerprint. */
  private static byte[] batch(Group.Kind kind, List<Fingerprint> bases, byte[] bytes)
      throws IOException {
    Fingerprint name =
        kind == Group.Kind.OBJECTS
            ? Fingerprint.ofObject(bytes, 0, bytes.length)
            : Fingerprint.ofChunk(bytes, 0, bytes.length);
    Group group = new Group(kind, bases, List.of(new Group.Item(name, bytes.length)));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DataOutputStream data = new DataOutputStream(out);
    try (FrameCodec codec = new FrameCodec(1)) {
      new TransferBatch.Packer(codec).pack(group, _ -> bytes).write(data);
    }
    Group.writeEnd(data);
    return out.toByteArray();
  }
}
