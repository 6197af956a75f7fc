package io.intarsia.mirror.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.error.UnreadableException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Failures are temporary unless there is evidence to the contrary, and are not remembered. */
class MirrorClientTest {
  private static final String NAME = "ab".repeat(12) + ".pack";
  private static final String PACK = "packs/ab/" + NAME;

  private final Source source = new Source();
  private final List<String> warnings = new ArrayList<>();

  /** Each counter is the number of coming requests that misbehave. */
  private static final class Source implements MirrorSource {
    final byte[] data = new byte[200_000];
    int failedListings;
    int emptyListings;
    int emptyPackListings;
    int failedReads;
    boolean isDamaged;

    Source() {
      new Random(1).nextBytes(data);
    }

    @Override
    public Map<String, Listed> listMetadata() throws IOException {
      if (failedListings-- > 0) {
        throw new IOException("no route");
      }
      return emptyListings-- > 0 ? Map.of() : Map.of("store", new Listed(1, ""));
    }

    @Override
    public Map<String, Listed> listRecords() {
      return Map.of();
    }

    @Override
    public Map<String, Long> lookUp(List<String> files) {
      return Map.of();
    }

    @Override
    public Map<String, Long> list(String folder) {
      return PACK.startsWith(folder) && emptyPackListings-- <= 0
          ? Map.of(NAME, (long) data.length)
          : Map.of();
    }

    @Override
    public byte[] read(String file, long position, int length) {
      int delivered = isDamaged || failedReads-- > 0 ? 0 : Math.min(length, 7000);
      return Arrays.copyOfRange(data, (int) position, (int) position + delivered);
    }

    @Override
    public byte[] readAll(String file, int size) {
      return read(file, 0, size);
    }

    @Override
    public void explainFailure(Range range, List<Range> similar) throws IOException {
      if (isDamaged) {
        throw new UnreadableException(range.file(), new IOException("bad sector"));
      }
    }

    @Override
    public int transfers() {
      return 1;
    }
  }

  private MirrorClient open(int minutes, boolean trustsAddress) throws IOException {
    Patience patience = new Patience(Duration.ofMinutes(minutes), trustsAddress);
    return new MirrorClient(source, new MirrorRetries(patience, new DiskServers(), warnings::add));
  }

  @Test
  void retriesTheFirstListingUntilTheTimeout() throws IOException {
    source.failedListings = 6;
    assertThatThrownBy(() -> open(0, false)).isExactlyInstanceOf(LibraryException.class);

    open(1, false).close();
    assertThat(String.join("\n", warnings)).containsSubsequence("no route; retrying", "read again");
  }

  @Test
  void waitsForAnAbsentMirrorOnlyAtATrustedAddress() throws IOException {
    source.emptyListings = 2;
    assertThatThrownBy(() -> open(1, false)).hasMessageContaining("there is no mirror");
    open(1, true).close();
  }

  @Test
  void resumesBrokenTransfersEvenIfListingsFail() throws IOException {
    try (MirrorClient client = open(0, false)) {
      source.failedReads = 2;
      source.failedListings = Integer.MAX_VALUE;
      assertThat(client.read(PACK, 0, source.data.length)).isEqualTo(source.data);
    }
  }

  @Test
  void aPackIsMissingOnlyIfTwoListingsLackIt() throws IOException {
    try (MirrorClient client = open(0, false)) {
      source.emptyPackListings = 1;
      assertThat(client.require(PACK).size()).isEqualTo(source.data.length);
    }
    try (MirrorClient client = open(0, false)) {
      source.emptyPackListings = 2;
      assertThatThrownBy(() -> client.require(PACK)).isInstanceOf(NoSuchFileException.class);
    }
  }

  @Test
  void damageAffectsNeitherOtherAreasNorLaterReads() throws IOException {
    try (MirrorClient client = open(0, false)) {
      source.isDamaged = true;
      assertThatThrownBy(() -> client.read(PACK, 0, 1)).isInstanceOf(UnreadableException.class);
      source.isDamaged = false;
      source.failedReads = 2;
      assertThat(client.read(PACK, 150_000, 1)).containsExactly(source.data[150_000]);
      assertThat(client.read(PACK, 0, 1)).containsExactly(source.data[0]);
    }
  }
}
