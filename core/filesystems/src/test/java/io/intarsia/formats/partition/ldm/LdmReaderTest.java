package io.intarsia.formats.partition.ldm;

import static io.intarsia.formats.partition.ldm.TestGroup.SECTOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.SeededRandom;
import io.intarsia.formats.filesystem.DiskTool;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.ldm.TestGroup.Disk;
import io.intarsia.formats.partition.ldm.TestGroup.Extent;
import io.intarsia.formats.partition.ldm.TestGroup.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LdmReaderTest {
  private final Random random = SeededRandom.create();
  private final TestGroup group = new TestGroup(random, 64);
  private final Disk mbr = group.disk(false);
  private final Disk gpt = group.disk(true);
  private final byte[] data = randomData();

  @TempDir Path tmp;

  private byte[] randomData() {
    byte[] bytes = new byte[24 * SECTOR];
    random.nextBytes(bytes);
    return bytes;
  }

  private static Volume onlyVolume(AttachedDisks disks) throws IOException {
    List<Volume> volumes = disks.assemble().volumes();
    assertThat(volumes).hasSize(1);
    return volumes.getFirst();
  }

  private void assertReadsData(AttachedDisks disks) throws IOException {
    assertThat(onlyVolume(disks).problem()).isNull();
    assertThat(disks.read(Objects.requireNonNull(onlyVolume(disks).map()))).isEqualTo(data);
  }

  private static void assertUnreadable(AttachedDisks disks, String reason) throws IOException {
    assertThat(onlyVolume(disks).map()).isNull();
    assertThat(onlyVolume(disks).problem()).contains(reason);
  }

  /** The output of {@code ldmtool show}, without white space and quotes. */
  private String ldmtool(String kind, String name) throws IOException {
    return DiskTool.run(
            "ldmtool",
            "-d",
            tmp.resolve("mbr"),
            "-d",
            tmp.resolve("gpt"),
            "show",
            kind,
            group.id,
            name)
        .replaceAll("[\\s\"]", "");
  }

  /** ldmtool must find the layout that the data was written in. */
  @ParameterizedTest
  @CsvSource({
    "SPANNED, 1, simple",
    "SPANNED, 3, spanned",
    "STRIPED, 3, striped",
    "MIRRORED, 2, mirrored"
  })
  void readsTheVolumesThatLdmtoolFinds(Kind kind, int count, String type) throws IOException {
    List<Extent> extents =
        group.volume(
            "V", kind, data, List.of(gpt, mbr, gpt).subList(0, count).toArray(Disk[]::new));
    mbr.write(tmp.resolve("mbr"));
    gpt.write(tmp.resolve("gpt"));
    AttachedDisks disks = AttachedDisks.of(mbr, gpt);
    Volume volume = onlyVolume(disks);

    assertReadsData(disks);
    assertThat(disks.assemble().problems()).isEmpty();
    assertThat(volume.name()).isEqualTo("HOST-Dg0/V");
    assertThat(volume.kind()).isEqualTo(type);
    assertThat(volume.sharingReason()).isEqualTo(kind == Kind.MIRRORED ? Volume.MIRRORED : null);
    String shown = ldmtool("volume", "V");
    assertThat(shown)
        .contains(
            "guid:" + volume.uuid(), "type:" + type, "size:" + volume.length() / SECTOR + ",");
    assertThat(shown).contains(extents.stream().map(Extent::name).toList());
    assertThat(shown)
        .contains("chunk-size:" + (kind == Kind.STRIPED ? TestGroup.STRIPE_SECTORS : 0) + ",");
    for (Extent each : extents) {
      assertThat(ldmtool("partition", each.name()))
          .contains(
              String.format(
                  Locale.ROOT,
                  "start:%d,size:%d,disk:%s",
                  each.start(),
                  each.length(),
                  each.disk().name));
      assertThat(ldmtool("disk", each.disk().name))
          .contains("data-start:" + each.disk().dataStart + ",");
    }
  }

  @Test
  void readsAnExtendedVolumeAcrossPartitions() throws IOException {
    group.volume("Other", Kind.SPANNED, randomData(), mbr);
    group.volume("V", Kind.SPANNED, data, mbr, mbr);
    AttachedDisks disks = AttachedDisks.of(mbr);
    Volume volume = disks.assemble().volumes().getLast();

    assertThat(volume.kind()).isEqualTo("simple");
    assertThat(volume.members()).containsExactlyInAnyOrder("d0/p1", "d0/p2");
    assertThat(disks.read(Objects.requireNonNull(volume.map()))).isEqualTo(data);
  }

  @Test
  void reportsRaid5AsUnsupported() throws IOException {
    Disk third = group.disk(false);
    group.volume("V", Kind.RAID5, data, mbr, gpt, third);
    assertUnreadable(AttachedDisks.of(mbr, gpt, third), "RAID 5");
  }

  @Test
  void omitsVolumesOfAbsentDisks() throws IOException {
    group.volume("V", Kind.SPANNED, data, mbr);
    Assembly assembly = AttachedDisks.of(gpt).assemble();

    assertThat(assembly.volumes()).isEmpty();
    assertThat(assembly.problems()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"SPANNED", "STRIPED"})
  void neverJoinsDisksThatAreMissingOrOutOfDate(Kind kind) throws IOException {
    group.volume("V", kind, data, mbr, gpt);
    byte[] old = mbr.image();
    group.sequence++;

    assertUnreadable(AttachedDisks.of(gpt), "missing");
    assertUnreadable(AttachedDisks.of(gpt).add(old, mbr.partitions()), "disagrees");
    assertUnreadable(AttachedDisks.of(gpt, mbr, mbr), "disagrees");
    assertReadsData(
        AttachedDisks.of()
            .add(old, mbr.partitions())
            .add(gpt.image(), gpt.partitions())
            .add(mbr.image(), mbr.partitions()));
  }

  @Test
  void readsEitherHalfOfAMirror() throws IOException {
    group.volume("V", Kind.MIRRORED, data, mbr, gpt);

    assertReadsData(AttachedDisks.of(mbr));
    assertReadsData(AttachedDisks.of(gpt));
    assertThat(AttachedDisks.of(mbr, gpt).assemble().mirrors()).hasSize(1);
  }

  @Test
  void skipsAMirrorHalfThatIsOutOfDate() throws IOException {
    Extent first = group.volume("V", Kind.MIRRORED, data, mbr, gpt).getFirst();
    byte[] old = mbr.image();
    old[(mbr.dataStart + first.start()) * SECTOR]++;
    group.sequence++;
    AttachedDisks disks =
        AttachedDisks.of().add(old, mbr.partitions()).add(gpt.image(), gpt.partitions());

    assertReadsData(disks);
    assertThat(disks.assemble().problems()).containsOnlyKeys("d0/p1", "d0/p2");
  }

  @Test
  void skipsAMirrorHalfThatIsMarkedAsStale() throws IOException {
    group.firstState = "STALE";
    Extent first = group.volume("V", Kind.MIRRORED, data, mbr, gpt).getFirst();
    byte[] stale = mbr.image();
    stale[(mbr.dataStart + first.start()) * SECTOR]++;

    assertReadsData(AttachedDisks.of(gpt).add(stale, mbr.partitions()));
    assertUnreadable(AttachedDisks.of(mbr), "STALE");
  }

  @Test
  void refusesDifferentDatabasesWithOneSequenceNumber() throws IOException {
    group.volume("V", Kind.MIRRORED, data, mbr, gpt);
    AttachedDisks disks = AttachedDisks.of(mbr);
    group.volume("W", Kind.SPANNED, data, gpt);
    disks.add(gpt.image(), gpt.partitions());

    assertUnreadable(disks, "disagrees");
    assertThat(disks.assemble().problems().values())
        .hasSize(4)
        .allMatch(each -> each.contains("conflicting"));
  }

  @Test
  void refusesAnExtentOutsideTheLdmPartitions() throws IOException {
    group.volume("V", Kind.SPANNED, data, mbr);
    assertUnreadable(
        AttachedDisks.of().add(mbr.image(), mbr.partitions().subList(0, 1)), "outside");
  }

  /** Corrupts one byte at the given distance from a marker string. */
  @ParameterizedTest
  @CsvSource({
    "PRIVHEAD, 0, no LDM header",
    "PRIVHEAD, 290, header is damaged",
    "TOCBLOCK, 0, table of contents",
    "VMDB, 17, middle of an update",
    "VMDB, 144, records are missing",
    "W-0, 22, extents overlap",
  })
  void reportsDiskWithCorruptMetadata(String text, int distance, String reason) throws IOException {
    group.volume("V", Kind.SPANNED, new byte[SECTOR], mbr);
    group.volume("W", Kind.SPANNED, new byte[SECTOR], mbr);
    byte[] image = mbr.image();
    image[new String(image, StandardCharsets.ISO_8859_1).indexOf(text) + distance]++;
    Assembly assembly = AttachedDisks.of().add(image, mbr.partitions()).assemble();

    assertThat(assembly.volumes()).isEmpty();
    assertThat(assembly.problems().values())
        .hasSize(2)
        .allSatisfy(
            problem -> assertThat(problem).startsWith("Windows dynamic disk").contains(reason));
  }
}
