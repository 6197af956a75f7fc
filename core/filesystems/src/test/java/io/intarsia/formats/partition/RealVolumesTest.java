package io.intarsia.formats.partition;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.security.MessageDigests;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares RAID 1 and thin volumes with what Linux read from them. */
class RealVolumesTest {
  private static List<String> readByLinux(String set) throws IOException {
    try (InputStream in = DevicePair.resource("kernel.txt")) {
      return new String(in.readAllBytes(), ISO_8859_1)
          .lines()
          .filter(line -> line.startsWith(set + " "))
          .toList();
    }
  }

  private static List<String> read(String set, int... devices) throws IOException {
    DevicePair pair = new DevicePair(set);
    List<String> lines = new ArrayList<>();
    for (Volume volume : pair.assemble(devices).volumes()) {
      if (volume.map() != null) {
        ByteSource source = pair.open(volume);
        byte[] digest = MessageDigests.sha256().digest(source.read(0, (int) source.size()));
        lines.add(set + " " + volume.name() + " " + HexFormat.of().formatHex(digest));
      }
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"md-0.90", "md-1.0", "md-1.1", "md-1.2", "lvm-raid1", "lvm-thin-on-raid1"})
  void readsAMirrorFromEitherDevice(String set) throws IOException {
    assertThat(readByLinux(set))
        .isNotEmpty()
        .isEqualTo(read(set, 0, 1))
        .isEqualTo(read(set, 0))
        .isEqualTo(read(set, 1));
    Assembly both = new DevicePair(set).assemble(0, 1);
    assertThat(both.problems()).isEmpty();
    assertThat(both.mirrors()).isNotEmpty();
    assertThat(both.volumes().getFirst().sharingReason()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"md-stale-0.90", "md-stale-1.2", "lvm-raid1-stale"})
  void skipsAndReportsAMemberThatMissedWrites(String set) throws IOException {
    assertThat(readByLinux(set))
        .isEqualTo(read(set, 0, 1))
        .isEqualTo(read(set, 1, 0))
        .isNotEqualTo(read(set, 0));
    assertThat(new DevicePair(set).assemble(0, 1).problems())
        .hasSize(1)
        .hasEntrySatisfying("0", problem -> assertThat(problem).contains("out-of-date"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"md-rebuilding-0.90", "md-rebuilding-1.2"})
  void neverReadsAMemberThatIsBeingRebuilt(String set) throws IOException {
    assertThat(read(set, 0, 1)).isEqualTo(readByLinux(set));
    Assembly alone = new DevicePair(set).assemble(0);
    assertThat(alone.volumes()).isEmpty();
    assertThat(alone.problems().get("0")).contains("no complete and current member");
  }

  @Test
  void neverReadsAnLvmImageThatIsBeingRebuilt() throws IOException {
    DevicePair pair = new DevicePair("lvm-raid1");
    LittleEndian.put64(pair.bytes, new String(pair.bytes, ISO_8859_1).indexOf("DmRd") + 32, 512);
    assertThat(pair.assemble(0).volumes().getFirst().map()).isNull();
    assertThat(pair.assemble(0, 1).mirrors().getFirst().original().runAt(0).address())
        .isGreaterThan(pair.bytes.length / 2);
  }

  @Test
  void reportsUnsupportedRaidLevels() throws IOException {
    Assembly found = new DevicePair("md-striped").assemble(0);
    assertThat(found.volumes()).isEmpty();
    assertThat(found.problems())
        .containsExactly(entry("0", "md RAID 0 is not supported; stored as blocks"));
  }

  @Test
  void readsThinVolumesTheirSnapshotsAndExternalOrigins() throws IOException {
    assertThat(read("lvm-thin", 0, 1)).containsExactlyInAnyOrderElementsOf(readByLinux("lvm-thin"));
    assertThat(new DevicePair("lvm-thin").assemble(0, 1).volumes())
        .allMatch(volume -> volume.sharingReason() != null)
        .extracting(Volume::name, Volume::kind)
        .startsWith(tuple("vg/base", "linear"), tuple("vg/large", "thin"))
        .endsWith(tuple("vg/copy", "thin-snapshot"));
  }

  @Test
  void rejectsThinMetadataWithABadChecksum() throws IOException {
    DevicePair pair = new DevicePair("lvm-thin");
    for (int block : VolumesFuzzTest.thinBlocks(pair.bytes)) {
      pair.bytes[block + 4095] ^= 1;
    }
    assertThat(pair.assemble(0, 1).volumes())
        .filteredOn(volume -> !volume.name().equals("vg/base"))
        .hasSize(5)
        .allSatisfy(volume -> assertThat(volume.problem()).contains("bad checksum"));
  }
}
