package io.intarsia.library.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.workspace.StoreCatalog;
import io.intarsia.store.RecordLog;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The check reports real differences, but does not mistake concurrent writes for damage. */
class CatalogCheckTest {
  private final Log log = new Log();

  /** An in-memory log that simulates a concurrent writer by appending on each miss. */
  private static final class Log implements RecordLog {
    private final List<byte[]> payloads = new ArrayList<>();
    private int pendingAppends;

    /** Receives each appended record before the next lookup; null simulates a slow writer. */
    private @Nullable Catalog applied;

    @Override
    public long last() {
      return payloads.size();
    }

    @Override
    public void requireNoGap(long applied) {}

    @Override
    public boolean exists(long number) throws IOException {
      boolean exists = number <= payloads.size();
      if (!exists && pendingAppends > 0) {
        pendingAppends--;
        append(payload(number));
        if (applied != null) {
          applied.apply(number, added(number), payload(number));
        }
      }
      return exists;
    }

    @Override
    public byte[] read(long number) {
      return payloads.get((int) number - 1);
    }

    @Override
    public void sync() {}

    @Override
    public long append(byte[] payload, int version) {
      payloads.add(payload);
      return payloads.size();
    }

    @Override
    public void restore(long number, byte[] payload, int version) {
      payloads.set((int) number - 1, payload);
    }
  }

  private static CatalogChange added(long number) {
    return new CatalogChange.VersionAdded(
        new VersionId(1, number),
        "web",
        "alice",
        new byte[32],
        Instant.EPOCH,
        null,
        null,
        new VersionSizes(100, 90, 80, 5, 4, 60),
        "raw",
        List.of(),
        List.of());
  }

  private static byte[] payload(long number) {
    return VersionRecordCodec.encode(VersionRecord.of(added(number)));
  }

  private @Nullable String problem(int pendingAppends, boolean updatesCatalog) throws IOException {
    try (Catalog catalog = StoreCatalog.temporary(CatalogCipher.none());
        Catalog rebuilt = StoreCatalog.temporary(CatalogCipher.none())) {
      log.applied = updatesCatalog ? catalog : null;
      log.pendingAppends = pendingAppends;
      return CatalogCheck.compare(catalog, log, rebuilt);
    }
  }

  @Test
  void toleratesConcurrentCommits() throws IOException {
    assertThat(problem(20, true)).isNull();
    assertThat(log.last()).isEqualTo(20);
  }

  /** The catalog may lag behind the log, briefly or because the writer was killed. */
  @Test
  void toleratesCommitsThatAreNotYetInTheCatalog() throws IOException {
    assertThat(problem(20, false)).isNull();
    assertThat(log.last()).isEqualTo(20);
  }

  @Test
  void reportsACatalogThatIsAheadOfAnIdleLog() throws IOException {
    log.append(payload(1));
    try (Catalog catalog = StoreCatalog.temporary(CatalogCipher.none());
        Catalog rebuilt = StoreCatalog.temporary(CatalogCipher.none())) {
      catalog.apply(1, added(1), payload(1));
      catalog.apply(2, added(2), payload(2));
      assertThat(CatalogCheck.compare(catalog, log, rebuilt))
          .contains("differs", "applied\t1", "applied\t2");
    }
  }

  @Test
  void reportsARecordWithADifferentPayload() throws IOException {
    log.append(payload(1));
    try (Catalog catalog = StoreCatalog.temporary(CatalogCipher.none());
        Catalog rebuilt = StoreCatalog.temporary(CatalogCipher.none())) {
      catalog.apply(1, added(1), payload(2));
      assertThat(CatalogCheck.compare(catalog, log, rebuilt)).contains("differs", "record\t1\t");
    }
  }
}
