package io.intarsia.library.checkin.assemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.checkin.chunk.FileHashing;
import io.intarsia.library.checkin.plan.TestPlans;
import io.intarsia.library.fixture.FakeFileSystem;
import io.intarsia.library.fixture.Seeded;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentDigestTest {
  private static final int MIB = 1 << 20;

  @ParameterizedTest
  @CsvSource({"true, 6", "false, 31"})
  void aSlowWorkerHoldsFewBuffersIfItMayReread(boolean mayLag, int buffers) throws IOException {
    byte[] data = Seeded.bytes(Seeded.fixed(), 32 * MIB);
    Arrays.fill(data, 20 * MIB, 22 * MIB, (byte) 0);
    ByteSource disk = new MemorySource("disk", data);
    FakeFileSystem fs = new FakeFileSystem(disk);
    fs.file("large", data.length, List.of(FakeFileSystem.plain(0, data.length, 0)));
    ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    FileHashing hashing = new FileHashing(Long.MAX_VALUE, mayLag, null);
    ContentDigest digest =
        new ContentDigest(TestPlans.whole(disk, fs).contents(), hashing, false, tasks::add);

    digest.begin(0);
    addChunks(digest, data, 0, 6);
    tasks.remove().run();
    addChunks(digest, data, 6, 20);
    digest.hole(20L * MIB, 2L * MIB);
    addChunks(digest, data, 22, 32);
    PendingDigest result = Objects.requireNonNull(digest.finish());
    tasks.remove().run();

    assertThat(digest.takeStarted()).hasSize(buffers);
    assertThat(result.await()).isEqualTo(MessageDigests.sha256().digest(data));
  }

  private static void addChunks(ContentDigest digest, byte[] data, int fromMib, int toMib)
      throws IOException {
    for (int at = fromMib * MIB; at < toMib * MIB; at += MIB) {
      digest.chunk(at, data, at, MIB, true);
    }
  }
}
