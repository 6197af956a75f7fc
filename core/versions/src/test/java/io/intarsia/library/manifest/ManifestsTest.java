package io.intarsia.library.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.formats.partition.Partition;
import io.intarsia.library.fixture.Damage;
import io.intarsia.library.fixture.MemoryObjects;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ManifestsTest {
  private final Random random = Seeded.random();
  private final MemoryObjects objects = new MemoryObjects();

  private @Nullable String optional() {
    return random.nextInt(3) == 0 ? null : text();
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(12); i > 0; i--) {
      text.appendCodePoint(random.nextBoolean() ? 'a' + random.nextInt(26) : 0x1F600 + i);
    }
    return text.toString();
  }

  private List<String> texts() {
    List<String> texts = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      texts.add(text());
    }
    return texts;
  }

  private Fingerprint reference() {
    return MemoryObjects.chunk(random.nextInt(5));
  }

  private DiskManifest disk() {
    long size = random.nextLong(1L << (1 + random.nextInt(45)));
    List<DiskManifest.PartitionEntry> partitions = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      Partition partition =
          new Partition(
              i,
              random.nextLong(Long.MAX_VALUE),
              random.nextLong(Long.MAX_VALUE),
              text(),
              optional(),
              optional());
      partitions.add(
          new DiskManifest.PartitionEntry(
              partition, optional(), optional(), random.nextBoolean() ? reference() : null));
    }
    List<@Nullable Fingerprint> nodes = new ArrayList<>();
    for (int i = BlockMap.nodeCount(size); i > 0; i--) {
      nodes.add(random.nextBoolean() ? reference() : null);
    }
    return new DiskManifest(
        size, text(), texts(), partitions, nodes, random.nextBoolean() ? 0 : 4096);
  }

  @Test
  void diskManifestsRoundTrip() throws IOException {
    for (int round = 0; round < 200; round++) {
      DiskManifest disk = disk();
      assertThat(DiskManifest.get(objects, disk.put(objects))).isEqualTo(disk);
    }
    DiskManifest small = disk();
    while (small.nodes().size() > 20) {
      small = disk();
    }
    assertHandlesCorruption(small.put(objects), DiskManifest::get);
  }

  @Test
  void rejectsANodeCountThatDoesNotMatchTheDiskSize() throws IOException {
    Fingerprint few =
        new DiskManifest(1L << 40, "gpt", List.of(), List.of(), List.of(), 0).put(objects);
    assertThatThrownBy(() -> DiskManifest.get(objects, few))
        .isInstanceOf(InvalidObjectException.class);
  }

  private FileSystemManifest fileSystem(DirectoryEntry root) {
    List<Fingerprint> links = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      links.add(reference());
    }
    return new FileSystemManifest(
        text(),
        optional(),
        optional(),
        random.nextInt(1 << 20),
        text(),
        root,
        random.nextLong(1L << 40),
        random.nextInt(1 << 20),
        texts(),
        links,
        null,
        null);
  }

  @Test
  void fileSystemManifestsRoundTrip() throws IOException {
    DirectoryEntry root = Entries.directory("", MemoryObjects.chunk(9));
    for (int round = 0; round < 200; round++) {
      FileSystemManifest fs = fileSystem(root);
      FileSystemManifest decoded = FileSystemManifest.get(objects, fs.put(objects));
      assertThat(Entries.text(decoded.root())).isEqualTo(Entries.text(root));
      assertThat(decoded.put(objects)).isEqualTo(fs.put(objects));
      assertThat(
              decoded.uuid()
                  + decoded.label()
                  + decoded.reader()
                  + decoded.notes()
                  + decoded.hardLinks())
          .isEqualTo(fs.uuid() + fs.label() + fs.reader() + fs.notes() + fs.hardLinks());
    }
    assertHandlesCorruption(fileSystem(root).put(objects), FileSystemManifest::get);
  }

  @Test
  void rejectsARootThatIsNotADirectory() throws IOException {
    Fingerprint fs = fileSystem(Entries.file("", ContentId.EMPTY)).put(objects);
    assertThatThrownBy(() -> FileSystemManifest.get(objects, fs))
        .isInstanceOf(InvalidObjectException.class);
  }

  @Test
  void imageManifestsRoundTrip() throws IOException {
    for (int round = 0; round < 50; round++) {
      List<Fingerprint> disks = new ArrayList<>();
      for (int i = random.nextInt(6); i > 0; i--) {
        disks.add(reference());
      }
      List<PlaceEntry.Volume> volumes = new ArrayList<>();
      List<PlaceEntry.InFile> inFiles = new ArrayList<>();
      for (int i = random.nextInt(3); i > 0; i--) {
        volumes.add(volume());
        inFiles.add(inFile());
      }
      Fingerprint attachments = random.nextBoolean() ? null : reference();
      Fingerprint file = random.nextBoolean() ? null : reference();
      ImageManifest image = new ImageManifest(disks, volumes, inFiles, attachments, file);
      assertThat(ImageManifest.get(objects, image.put(objects))).isEqualTo(image);
    }
    ImageManifest image =
        new ImageManifest(
            List.of(reference(), reference()),
            List.of(volume()),
            List.of(inFile()),
            reference(),
            null);
    assertHandlesCorruption(image.put(objects), ImageManifest::get);
  }

  @Test
  void fileRecipesAndPiecesRoundTrip() throws IOException {
    List<FilePiece> pieces = new ArrayList<>();
    for (long place = random.nextInt(99); pieces.size() < 50; ) {
      FilePiece.Packing packing =
          random.nextBoolean() ? FilePiece.Packing.NONE : new FilePiece.Packing(12, 9);
      long length = 1L + random.nextInt(1 << 16);
      long plain = packing.isNone() ? length : 1 << 16;
      pieces.add(new FilePiece(place, length, random.nextLong(1L << 45), packing, plain));
      place += length + random.nextInt(2) * random.nextLong(1L << 40);
    }
    FilePieces original = new FilePieces(pieces);
    Fingerprint piecesId = original.put(objects);
    assertThat(FilePieces.get(objects, piecesId)).isEqualTo(original);
    assertHandlesCorruption(piecesId, FilePieces::get);
    FileRecipe recipe =
        new FileRecipe(
            text(),
            5L << 30,
            reference(),
            Arrays.asList(reference(), null),
            List.of(new FileRecipe.Part(7, piecesId), new FileRecipe.Part(1L << 30, reference())));
    assertThat(FileRecipe.get(objects, recipe.put(objects))).isEqualTo(recipe);
    assertHandlesCorruption(recipe.put(objects), FileRecipe::get);
  }

  private PlaceEntry.Volume volume() {
    List<PlaceEntry.Segment> segments = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      List<PlaceEntry.Area> areas = new ArrayList<>();
      for (int j = random.nextInt(3); j >= 0; j--) {
        areas.add(new PlaceEntry.Area(random.nextInt(9), random.nextLong(1L << 40)));
      }
      segments.add(
          new PlaceEntry.Segment(random.nextLong(1L << 40), random.nextInt(1 << 20), areas));
    }
    return new PlaceEntry.Volume(
        text(),
        random.nextInt(9),
        text(),
        text(),
        random.nextLong(1L << 50),
        segments,
        random.nextBoolean() ? null : text(),
        random.nextBoolean() ? null : text(),
        random.nextBoolean() ? null : reference());
  }

  private PlaceEntry.InFile inFile() {
    return new PlaceEntry.InFile(
        text(),
        random.nextInt(9),
        text().getBytes(StandardCharsets.UTF_8),
        random.nextLong(1L << 50),
        random.nextBoolean() ? null : text(),
        random.nextBoolean() ? null : text(),
        random.nextBoolean() ? null : reference());
  }

  @Test
  void hardLinksRoundTrip() throws IOException {
    for (int groupCount : new int[] {0, 3, 1000}) {
      List<List<byte[]>> groups = new ArrayList<>();
      for (int i = groupCount; i > 0; i--) {
        List<byte[]> group = new ArrayList<>();
        for (int j = random.nextInt(4); j >= -1; j--) {
          group.add(Seeded.bytes(random, 1 + random.nextInt(groupCount == 3 ? 9 : 4000)));
        }
        groups.add(group);
      }
      List<Fingerprint> pieces = HardLinks.write(objects, groups);
      assertThat(pieces.size()).isBetween(groupCount == 0 ? 0 : 1, 1 + groupCount / 100);
      List<List<byte[]>> decoded = new ArrayList<>();
      HardLinks.read(objects, pieces, decoded::add);
      assertThat(Arrays.deepEquals(arrays(decoded), arrays(groups))).isTrue();
      if (groupCount == 3) {
        assertHandlesCorruption(
            pieces.getFirst(),
            (source, piece) -> HardLinks.read(source, List.of(piece), group -> {}));
      }
    }
  }

  private static Object[] arrays(List<List<byte[]>> groups) {
    return groups.stream().map(List::toArray).toArray();
  }

  @Test
  void decodesOrRejectsCorruptDirectories() throws IOException {
    List<DirectoryEntry> entries = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      entries.add(Entries.random(new byte[] {(byte) ('a' + i)}, random));
    }
    Fingerprint directory = Entries.write(objects, entries.toArray(DirectoryEntry[]::new));
    assertHandlesCorruption(
        directory, (source, piece) -> DirectoryObject.read(source, piece, entry -> {}));
  }

  @Test
  void decodesOrRejectsCorruptContents() throws IOException {
    ContentWriter content = new ContentWriter(objects, 16, 16L * 3 * ContentWriter.CHUNKS_PER_PART);
    content.chunk(MemoryObjects.chunk(1));
    content.hole(16L * ContentWriter.CHUNKS_PER_PART * 2);
    while (content.position() < 16L * 3 * ContentWriter.CHUNKS_PER_PART) {
      content.chunk(MemoryObjects.chunk(2));
    }
    assertHandlesCorruption(objects.put(content.finish()), DecodersFuzzTest::content);
  }

  @Test
  void decodesOrRejectsCorruptBlockMaps() throws IOException {
    BlockMapWriter writer = new BlockMapWriter(objects, 3 * BlockMap.SEGMENT_BYTES);
    writer.chunk(MemoryObjects.chunk(1), 5, 4096);
    writer.zeros(2 * BlockMap.SEGMENT_BYTES);
    writer.place(ContentId.ofList(MemoryObjects.chunk(2)), 77, BlockMap.SEGMENT_BYTES - 4096);
    Fingerprint node = writer.finish().getFirst();
    assertThat(node).isNotNull();
    assertHandlesCorruption(node, DecodersFuzzTest::blockMap);
    assertHandlesCorruption(objects.get(node).objectRefs().getFirst(), DecodersFuzzTest::segment);
  }

  @Test
  void truncatesLongTextAtACharacterBoundary() throws IOException {
    String text = "x" + "\u00e9".repeat(40_000);
    BodyWriter body = new BodyWriter();
    Texts.write(body, text);
    String decoded = Texts.read(new BodyReader(body.toByteArray()));
    assertThat(text).startsWith(decoded);
    assertThat(decoded.length()).isEqualTo(1 + 65_535 / 2);
  }

  /** Decodes an object without verifying its fingerprint. */
  @FunctionalInterface
  private interface ObjectDecoder {
    void decode(ObjectSource source, Fingerprint fingerprint) throws IOException;
  }

  private void assertHandlesCorruption(Fingerprint fingerprint, ObjectDecoder decoder)
      throws IOException {
    Damage.survive(
        objects.get(fingerprint).encode(),
        random,
        bytes -> {
          StoredObject damaged = StoredObject.decode(bytes);
          ObjectSource source = name -> name.equals(fingerprint) ? damaged : objects.get(name);
          try {
            decoder.decode(source, fingerprint);
          } catch (MissingChunkException changedReference) {
            // The corruption changed a reference to another object.
          }
        });
  }
}
