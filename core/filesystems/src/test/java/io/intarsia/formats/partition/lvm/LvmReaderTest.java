package io.intarsia.formats.partition.lvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.SeededRandom;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.provider.MethodSource;

class LvmReaderTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final String FIRST = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa1";
  private static final String SECOND = "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb2";

  private final TestPv first = new TestPv(FIRST, 40);
  private final TestPv second = new TestPv(SECOND, 40);

  private static String dashed(String uuid) {
    return uuid.substring(0, 6)
        + "-"
        + uuid.substring(6, 10)
        + "-"
        + uuid.substring(10, 14)
        + "-"
        + uuid.substring(14, 18)
        + "-"
        + uuid.substring(18, 22)
        + "-"
        + uuid.substring(22, 26)
        + "-"
        + uuid.substring(26);
  }

  /** Metadata of a group with both physical volumes and 4 KiB extents. */
  private static String group(int number, String volumes) {
    return """
    # a "comment" with { a brace
    contents = "Text Format Volume Group"
    vg {
    id = "group"
    seqno = %d
    extent_size = 8	# 4 Kilobytes
    physical_volumes {
    pv0 { id = "%s" pe_start = 64 pe_count = 40 }
    pv1 { id = "%s" pe_start = 64 pe_count = 40 }
    }
    logical_volumes { %s }
    }
    """
        .formatted(number, dashed(FIRST), dashed(SECOND), volumes);
  }

  private static String volume(String name, String... segments) {
    StringBuilder text = new StringBuilder();
    text.append(name).append(" { id = \"id-").append(name).append("\"\nstatus = [\"READ\", ");
    text.append("\"VISIBLE\"]\nsegment_count = ").append(segments.length).append('\n');
    for (int i = 0; i < segments.length; i++) {
      text.append("segment").append(i + 1).append(" {\n").append(segments[i]).append("}\n");
    }
    return text.append("}\n").toString();
  }

  private static String segment(int start, int count, String rest) {
    return "start_extent = " + start + "\nextent_count = " + count + "\n" + rest + "\n";
  }

  private static final String LINEAR =
      volume(
          "lin",
          segment(0, 3, "type = \"striped\" stripes = [ \"pv0\", 4 ]"),
          segment(3, 2, "type = \"striped\" stripe_count = 1 stripes = [\n\"pv1\", 0\n]"));
  private static final String STRIPED =
      volume(
          "str",
          segment(
              0, 4, "type = \"striped\" stripe_size = 4 stripes = [ \"pv1\", 10, \"pv0\", 20 ]"));

  private Assembly read(Member... volumes) throws IOException {
    return LvmReader.read(volumes[0].source(), List.of(volumes));
  }

  /** The metadata lists a snapshot twice: as its own volume, and combined with its origin. */
  @Test
  void snapshotsHaveTheNamesThatLvsShows() throws IOException {
    String stored = "type = \"striped\" stripe_count = 1 stripes = [ \"pv0\", ";
    String both = "type = \"snapshot\" chunk_size = 8 origin = \"root\" cow_store = \"before\"";
    first.writeMetadata(
        group(
            1,
            volume("root", segment(0, 4, stored + "0 ]"))
                + volume("before", segment(0, 2, stored + "4 ]"))
                + volume("snapshot0", segment(0, 4, both))),
        512);
    assertThat(read(first.at(0)).volumes())
        .extracting(Volume::name, Volume::kind, Volume::length)
        .containsExactly(
            tuple("vg/root", "linear", 4 * 4096L), tuple("vg/before", "snapshot", 2 * 4096L));
  }

  @Test
  void unknownReferencesAndFlagsCountAsSharing() throws IOException {
    String linear = segment(0, 1, "type = \"striped\" stripes = [ \"pv0\", 0 ]");
    String unknown = segment(1, 1, "type = \"clone\" source = \"used\"");
    first.writeMetadata(
        group(
            1,
            volume("plain", linear)
                + volume("used", linear)
                + volume("locked", linear).replace("READ", "LOCKED")
                + volume("user", linear, unknown)),
        512);
    assertThat(read(first.at(0)).volumes())
        .filteredOn(each -> each.sharingReason() != null)
        .extracting(Volume::name)
        .containsExactly("vg/used", "vg/locked");
  }

  @Test
  void linearAndStripedVolumesAreMapped() throws IOException {
    first.writeMetadata(group(1, LINEAR + STRIPED), 512);
    second.writeMetadata(group(0, ""), 512);
    int start = TestPv.START * 512;
    Assembly result = read(first.at(1000), second.at(900_000));

    assertThat(result.problems()).isEmpty();
    assertThat(result.volumes())
        .extracting(Volume::name, Volume::kind, Volume::length)
        .containsExactly(
            tuple("vg/lin", "linear", 5 * 4096L), tuple("vg/str", "striped", 4 * 4096L));
    assertThat(map(result, 0).segments())
        .containsExactly(
            new VolumeMap.Segment(0, 12288, 12288, List.of(1000L + start + 4 * 4096)),
            new VolumeMap.Segment(12288, 8192, 8192, List.of(900_000L + start)));
    assertThat(map(result, 1).segments())
        .containsExactly(
            new VolumeMap.Segment(
                0, 16384, 2048, List.of(900_000L + start + 10 * 4096, 1000L + start + 20 * 4096)));
  }

  private static VolumeMap map(Assembly result, int volume) {
    VolumeMap map = result.volumes().get(volume).map();
    assertThat(map).isNotNull();
    return Objects.requireNonNull(map);
  }

  @Test
  void readsWrappedMetadataAndPrefersNewestCopy() throws IOException {
    first.writeMetadata(group(7, LINEAR), TestPv.AREA_BYTES - 100);
    second.writeMetadata(group(6, STRIPED), 1024);
    assertThat(read(first.at(0), second.at(0)).volumes())
        .extracting(Volume::name)
        .containsExactly("vg/lin");
    assertThat(read(second.at(0), first.at(0)).volumes())
        .extracting(Volume::name)
        .containsExactly("vg/lin");
  }

  @Test
  void reportsMissingPhysicalVolumesAndUnsupportedTypes() throws IOException {
    String cached = volume("cached", segment(0, 4, "type = \"cache\" cache_pool = \"pool\""));
    String hidden = LINEAR.replace("lin {", "hid {").replace("\"VISIBLE\"", "\"WRITE\"");
    first.writeMetadata(group(1, LINEAR + cached + hidden), 512);
    List<Volume> volumes = read(first.at(0)).volumes();

    assertThat(volumes).extracting(Volume::name).containsExactly("vg/lin", "vg/cached");
    assertThat(volumes).extracting(Volume::map).containsExactly(null, null);
    assertThat(volumes.get(0).problem()).contains(dashed(SECOND)).contains("not in this image");
    assertThat(volumes.get(1).problem()).contains("kind cache");
    assertThat(volumes.get(1).length()).isEqualTo(4 * 4096);
  }

  @Test
  void doesNotMapInvalidSegments() throws IOException {
    for (String bad :
        List.of(
            segment(0, 41, "type = \"striped\" stripes = [ \"pv0\", 0 ]"),
            segment(0, 4, "type = \"striped\" stripes = [ \"pv0\", 99999999999 ]"),
            segment(0, 4, "type = \"striped\" stripes = [ \"pv0\", -1 ]"),
            segment(1, 4, "type = \"striped\" stripes = [ \"pv0\", 0 ]"),
            segment(0, 0, "type = \"striped\" stripes = [ \"pv0\", 0 ]"),
            segment(0, 3, "type = \"striped\" stripe_size = 8 stripes = [\"pv0\", 0, \"pv1\", 0]"),
            segment(0, 4, "type = \"striped\" stripe_size = 0 stripes = [\"pv0\", 0, \"pv1\", 0]"),
            segment(0, 4, "type = \"striped\" stripes = [ ]"))) {
      first.writeMetadata(group(1, volume("bad", bad) + LINEAR), 512);
      Assembly result = read(first.at(0), second.at(0));
      Volume volume = result.volumes().getFirst();
      assertThat(volume.name()).isEqualTo("vg/bad");
      assertThat(volume.map()).as(bad).isNull();
      assertThat(result.volumes().get(1).map()).isNotNull();
    }
  }

  @Test
  void reportsCorruptLabelOrMetadata() throws IOException {
    first.writeMetadata(group(1, LINEAR), 512);
    for (int at :
        new int[] {512, 530, 600, TestPv.AREA + 30, TestPv.AREA + 41, TestPv.AREA + 700}) {
      byte[] before = first.bytes.clone();
      first.bytes[at] ^= 1;
      Assembly result = read(first.at(0), second.at(0));
      assertThat(result.volumes()).isEmpty();
      assertThat(result.problems()).hasSize(1);
      System.arraycopy(before, 0, first.bytes, 0, before.length);
    }
  }

  @Test
  void handlesMalformedMetadataText() throws IOException {
    first.writeMetadata(group(1, LINEAR + STRIPED), 512);
    long seed = SeededRandom.seed();
    Random random = new Random(seed);
    byte[] text = group(1, LINEAR + STRIPED).getBytes(StandardCharsets.US_ASCII);
    byte[] syntaxCharacters = "{}[]\"=,#0919 \n".getBytes(StandardCharsets.US_ASCII);
    for (int round = 0; round < 3_000; round++) {
      byte[] damaged = text.clone();
      for (int i = random.nextInt(4); i >= 0; i--) {
        damaged[random.nextInt(damaged.length)] =
            syntaxCharacters[random.nextInt(syntaxCharacters.length)];
      }
      check(damaged);
    }
    check("a = [".repeat(900).getBytes(StandardCharsets.US_ASCII));
    check("a {".repeat(900).getBytes(StandardCharsets.US_ASCII));
  }

  static Stream<byte[]> texts() {
    String local = volume("local", segment(0, 3, "type = \"striped\" stripes = [ \"pv0\", 4 ]"));
    return Stream.of(local, LINEAR + STRIPED)
        .map(volumes -> group(1, volumes).getBytes(StandardCharsets.US_ASCII));
  }

  /** For any metadata text, logical volumes lie inside their physical volumes. */
  @MethodSource("texts")
  @FuzzTest(maxDuration = "3h")
  void volumesLieInside(byte[] text) throws IOException {
    check(Arrays.copyOf(text, Math.min(text.length, TestPv.AREA_BYTES - 600)));
  }

  private void check(byte[] text) throws IOException {
    first.writeMetadata(new String(text, StandardCharsets.ISO_8859_1), 512);
    ByteSource space = new MemorySource("space", first.bytes);
    for (Volume volume : read(first.at(0)).volumes()) {
      VolumeMap map = volume.map();
      if (map != null) {
        VolumeSource.open(space, volume.name(), map).close();
        INPUTS.parsed(true);
      }
    }
  }
}
