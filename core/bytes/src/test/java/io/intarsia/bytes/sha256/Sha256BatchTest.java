package io.intarsia.bytes.sha256;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.security.MessageDigests;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Sha256BatchTest {
  private final List<Integer> lengthsInLanes = new ArrayList<>();
  private final Kernel kernel = new Kernel("test", 4, 2.5, this::hash);

  private void hash(byte[] data, int[] ranges, byte[] digests) {
    MessageDigest digest = MessageDigests.sha256();
    for (int at = 0; at < ranges.length; at += 3) {
      lengthsInLanes.add(ranges[at + 1]);
      digest.update(data, ranges[at], ranges[at + 1]);
      System.arraycopy(digest.digest(), 0, digests, 32 * ranges[at + 2], 32);
    }
  }

  @Test
  void leavesRangesToTheJdkThatWouldKeepOtherLanesIdle() {
    byte[] data = new byte[10_000];
    new Random(1).nextBytes(data);
    Sha256Batch batch = new Sha256Batch(data);
    List.of(100, 5000, 102, 4000, 101, 103).forEach(length -> batch.add(length / 2, length));

    assertThat(batch.digests(kernel)).isEqualTo(batch.digests(null));
    assertThat(lengthsInLanes).containsExactly(103, 102, 101, 100);
  }

  @Test
  void rejectsRangesOutsideTheBuffer() {
    Sha256Batch batch = new Sha256Batch(new byte[10]);
    for (int[] range : new int[][] {{-1, 1}, {1, -1}, {1, 10}, {1, Integer.MAX_VALUE}}) {
      assertThatThrownBy(() -> batch.add(range[0], range[1]))
          .isInstanceOf(IndexOutOfBoundsException.class);
    }
  }

  @Test
  void usesAKernelOnlyIfItPassesTheSelfTest() {
    Kernel wrong =
        new Kernel(
            "wrong",
            16,
            3,
            (data, ranges, digests) -> {
              hash(data, ranges, digests);
              digests[32 * ranges[3 * 15 + 2]] ^= 1;
            });
    assertThat(Sha256Implementation.choose(List.of(kernel), false).kernel()).isEqualTo(kernel);
    assertJdk(Sha256Implementation.choose(List.of(wrong), false), "wrong failed its self-test");
    assertThat(Sha256Implementation.choose(List.of(wrong), false).hasFailed()).isTrue();
    assertThat(Sha256Implementation.choose(List.of(), false).hasFailed()).isFalse();
  }

  @Test
  void saysWhyItUsesTheJdk(@TempDir Path directory) {
    assertJdk(Sha256Implementation.choose(List.of(kernel), true), "has SHA instructions");
    assertJdk(Sha256Implementation.choose(List.of(), false), "lacks AVX2");
    assertJdk(Sha256Implementation.detect("jdk", "amd64", "/"), "INTARSIA_SHA256");
    assertJdk(Sha256Implementation.detect(null, "aarch64", "/"), "not an x86-64");
    assertJdk(Sha256Implementation.detect("auto", "amd64", directory + "/none"), "C compiler");
  }

  private static void assertJdk(Sha256Implementation implementation, String reason) {
    assertThat(implementation.kernel()).isNull();
    assertThat(implementation.description()).startsWith("JDK").contains(reason);
  }
}
