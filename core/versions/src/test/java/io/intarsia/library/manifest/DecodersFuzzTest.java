package io.intarsia.library.manifest;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.formats.partition.Partition;
import io.intarsia.library.fixture.Damage;
import io.intarsia.library.fixture.MemoryObjects;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.provider.MethodSource;

/** Any object body must either decode or be rejected as invalid. */
class DecodersFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final MemoryObjects SEEDS = new MemoryObjects();
  private static final Fingerprint NAME = MemoryObjects.chunk(0);
  private static final List<Fingerprint> REFERENCES =
      List.of(MemoryObjects.chunk(1), MemoryObjects.chunk(2), MemoryObjects.chunk(3));

  /** Returns an object of this kind and body for every fingerprint. */
  private static ObjectSource source(char kind, byte[] body) {
    StoredObject object = new StoredObject((byte) kind, REFERENCES, REFERENCES, body, new byte[0]);
    return fingerprint -> object;
  }

  static void content(ObjectSource source, Fingerprint name) throws IOException {
    ContentList content = ContentList.open(source, name);
    content.visit(
        0,
        content.size(),
        new ContentList.Visitor() {
          @Override
          public void chunk(long offset, int length, Fingerprint fingerprint) {
            assertInBounds(offset, length, content.size());
          }

          @Override
          public void hole(long offset, long length) {
            assertInBounds(offset, length, content.size());
          }
        });
  }

  static void blockMap(ObjectSource source, Fingerprint node) throws IOException {
    visit(new BlockMap(source, 3 * BlockMap.SEGMENT_BYTES, List.of(node)));
  }

  static void segment(ObjectSource source, Fingerprint segment) throws IOException {
    StoredObject node =
        new StoredObject((byte) 'M', List.of(segment), List.of(), new byte[] {1}, new byte[0]);
    ObjectSource both = name -> name.equals(NAME) ? node : source.get(name);
    visit(new BlockMap(both, BlockMap.SEGMENT_BYTES, List.of(NAME)));
  }

  private static void visit(BlockMap map) throws IOException {
    map.visit(
        0,
        map.diskSize(),
        new BlockMap.Visitor() {
          @Override
          public void zeros(long diskOffset, long length) {
            assertInBounds(diskOffset, length, map.diskSize());
          }

          @Override
          public void place(long diskOffset, ContentId content, long from, long length) {
            assertInBounds(diskOffset, length, map.diskSize());
            assertInBounds(from, length, Long.MAX_VALUE);
            content.requireFingerprint();
          }
        });
  }

  private static void assertInBounds(long offset, long length, long size) {
    if (offset < 0 || length < 0 || offset > size - length) {
      throw new AssertionError(offset + " + " + length + " is outside of " + size);
    }
  }

  private static Stream<byte[]> bodies(Fingerprint... objects) throws IOException {
    Stream.Builder<byte[]> bodies = Stream.builder();
    for (Fingerprint object : objects) {
      bodies.add(SEEDS.get(object).body());
    }
    return bodies.build();
  }

  static Stream<byte[]> directorySeeds() throws IOException {
    return bodies(
        Entries.write(
            SEEDS,
            Entries.file("a", ContentId.ofChunk(NAME)),
            Entries.directory("b", NAME),
            Entries.symlink("c", "a")),
        Entries.write(SEEDS, Entries.random(new byte[] {'a'}, new Random(1))));
  }

  @MethodSource("directorySeeds")
  @FuzzTest(maxDuration = "3h")
  void directories(byte[] body) throws IOException {
    INPUTS.parsed(
        Damage.decode(body, b -> DirectoryObject.read(source('D', b), NAME, entry -> {})));
  }

  static Stream<byte[]> contentSeeds() throws IOException {
    ContentWriter content = new ContentWriter(SEEDS, 16, 70);
    content.chunk(REFERENCES.get(0));
    content.hole(32);
    content.chunk(REFERENCES.get(1));
    content.chunk(REFERENCES.get(2));
    return Stream.of(content.finish().body());
  }

  @MethodSource("contentSeeds")
  @FuzzTest(maxDuration = "3h")
  void contents(byte[] body) throws IOException {
    INPUTS.parsed(Damage.decode(body, b -> content(source('C', b), NAME)));
  }

  private static Fingerprint node() throws IOException {
    BlockMapWriter writer = new BlockMapWriter(SEEDS, 3 * BlockMap.SEGMENT_BYTES);
    writer.chunk(NAME, 5, 4096);
    writer.zeros(4096);
    writer.place(ContentId.ofList(NAME), 77, BlockMap.SEGMENT_BYTES - 8192);
    writer.zeros(2 * BlockMap.SEGMENT_BYTES);
    return Objects.requireNonNull(writer.finish().getFirst());
  }

  static Stream<byte[]> segmentSeeds() throws IOException {
    return bodies(SEEDS.get(node()).objectRefs().getFirst());
  }

  @MethodSource("segmentSeeds")
  @FuzzTest(maxDuration = "3h")
  void segments(byte[] body) throws IOException {
    INPUTS.parsed(Damage.decode(body, b -> segment(source('B', b), REFERENCES.getFirst())));
  }

  static Stream<byte[]> nodeSeeds() throws IOException {
    return bodies(node());
  }

  @MethodSource("nodeSeeds")
  @FuzzTest(maxDuration = "3h")
  void nodes(byte[] body) throws IOException {
    StoredObject segment = SEEDS.get(SEEDS.get(node()).objectRefs().getFirst());
    INPUTS.parsed(
        Damage.decode(
            body,
            b -> blockMap(name -> name.equals(NAME) ? source('M', b).get(name) : segment, NAME)));
  }

  static Stream<byte[]> diskSeeds() throws IOException {
    Partition partition = new Partition(1, 512, 4096, "83", "name", "uuid");
    return bodies(
        new DiskManifest(
                1 << 20,
                "gpt",
                List.of("note"),
                List.of(new DiskManifest.PartitionEntry(partition, "ext4", null, NAME)),
                List.of(NAME),
                4096)
            .put(SEEDS));
  }

  @MethodSource("diskSeeds")
  @FuzzTest(maxDuration = "3h")
  void disks(byte[] body) throws IOException {
    INPUTS.parsed(Damage.decode(body, b -> DiskManifest.get(source('K', b), NAME)));
  }

  static Stream<byte[]> fileSystemSeeds() throws IOException {
    DirectoryEntry root = Entries.directory("", NAME);
    return bodies(
        new FileSystemManifest(
                "ext4",
                "uuid",
                "label",
                4096,
                "reader",
                root,
                9,
                9,
                List.of("note"),
                List.of(NAME),
                null,
                null)
            .put(SEEDS));
  }

  @MethodSource("fileSystemSeeds")
  @FuzzTest(maxDuration = "3h")
  void fileSystems(byte[] body) throws IOException {
    INPUTS.parsed(Damage.decode(body, b -> FileSystemManifest.get(source('F', b), NAME)));
  }

  static Stream<byte[]> imageSeeds() throws IOException {
    PlaceEntry.Segment segment =
        new PlaceEntry.Segment(8192, 4096, List.of(new PlaceEntry.Area(0, 512)));
    PlaceEntry.Volume volume =
        new PlaceEntry.Volume(
            "vg/root", 0, "uuid", "linear", 8192, List.of(segment), "ext4", null, NAME);
    Fingerprint pieces =
        new FilePieces(List.of(new FilePiece(7, 100, 0, new FilePiece.Packing(12, 9), 1 << 16)))
            .put(SEEDS);
    return bodies(
        new ImageManifest(List.of(NAME), List.of(volume), List.of(), NAME, null).put(SEEDS),
        new FileRecipe(
                "qcow2", 1 << 20, NAME, List.of(NAME), List.of(new FileRecipe.Part(7, pieces)))
            .put(SEEDS),
        pieces);
  }

  @MethodSource("imageSeeds")
  @FuzzTest(maxDuration = "3h")
  void images(byte[] body) throws IOException {
    INPUTS.parsed(Damage.decode(body, b -> ImageManifest.get(source('I', b), NAME)));
    INPUTS.parsed(Damage.decode(body, b -> FileRecipe.get(source('R', b), NAME)));
    INPUTS.parsed(Damage.decode(body, b -> FilePieces.get(source('Q', b), NAME)));
  }

  static Stream<byte[]> hardLinkSeeds() throws IOException {
    List<byte[]> group = List.of(new byte[] {'a'}, new byte[] {'b', '/', 'c'});
    return bodies(HardLinks.write(SEEDS, List.of(group)).getFirst());
  }

  @MethodSource("hardLinkSeeds")
  @FuzzTest(maxDuration = "3h")
  void hardLinks(byte[] body) throws IOException {
    INPUTS.parsed(
        Damage.decode(
            body,
            b -> HardLinks.read(source('H', b), List.of(NAME), group -> group.forEach(p -> {}))));
  }
}
