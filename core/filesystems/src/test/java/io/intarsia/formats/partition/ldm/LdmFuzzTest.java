package io.intarsia.formats.partition.ldm;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.bytes.SeededRandom;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.ldm.TestGroup.Disk;
import io.intarsia.formats.partition.ldm.TestGroup.Kind;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.provider.MethodSource;

/** An input is an MBR disk followed by a GPT disk. Their partitions are fixed. */
class LdmFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final TestGroup GROUP = new TestGroup(new Random(1), 16);
  private static final Disk MBR = GROUP.disk(false);
  private static final Disk GPT = GROUP.disk(true);

  static {
    for (Kind kind : Kind.values()) {
      GROUP.volume(kind.name(), kind, new byte[4 * TestGroup.SECTOR], MBR, GPT);
    }
  }

  private static final byte[] FIRST = MBR.image();
  private static final byte[] SECOND = GPT.image();

  static Stream<byte[]> disks() {
    byte[] both = Arrays.copyOf(FIRST, FIRST.length + SECOND.length);
    System.arraycopy(SECOND, 0, both, FIRST.length, SECOND.length);
    return Stream.of(both, FIRST.clone());
  }

  @MethodSource("disks")
  @FuzzTest(maxDuration = "3h")
  void volumesAreDisjointAndInsideThePartitions(byte[] disks) throws IOException {
    check(disks);
  }

  @Test
  void survivesRandomDamage() throws IOException {
    Random random = SeededRandom.create();
    for (byte[] intact : disks().toList()) {
      for (int i = Boolean.getBoolean("intarsia.long") ? 50_000 : 1000; i > 0; i--) {
        byte[] bytes = intact.clone();
        for (int j = random.nextInt(8); j >= 0; j--) {
          bytes[(MBR.databaseStart + 2) * TestGroup.SECTOR + random.nextInt(4000)] =
              (byte) random.nextInt(20);
        }
        check(bytes);
      }
    }
  }

  private static void check(byte[] input) throws IOException {
    byte[] bytes = Arrays.copyOf(input, FIRST.length + SECOND.length);
    AttachedDisks disks =
        new AttachedDisks().add(Arrays.copyOf(bytes, FIRST.length), MBR.partitions());
    disks.add(Arrays.copyOfRange(bytes, FIRST.length, bytes.length), GPT.partitions());
    BitSet unused = new BitSet();
    mark(unused, 0, MBR.partitions());
    mark(unused, FIRST.length, GPT.partitions());
    for (Volume volume : disks.assemble().volumes()) {
      VolumeMap map = volume.map();
      INPUTS.parsed(map != null);
      assertThat(map == null).isEqualTo(volume.problem() != null);
      assertThat(volume.members()).isNotEmpty();
      assertThat(volume.name()).matches("[!-~&&[^/:]]*/[!-~&&[^/:]]*");
      if (map != null) {
        assertThat(map.size()).isEqualTo(volume.length());
        map.visit(
            0,
            map.size(),
            (_, address, length) -> {
              assertThat((long) unused.nextClearBit((int) address))
                  .isGreaterThanOrEqualTo(address + length);
              unused.clear((int) address, (int) (address + length));
            });
      }
    }
  }

  private static void mark(BitSet bytes, int disk, List<Partition> partitions) {
    partitions.forEach(each ->
        bytes.set(disk + (int) each.offset(), disk + (int) (each.offset() + each.length())));
  }
}
