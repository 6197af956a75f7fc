package io.intarsia.cluster;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.database.JournalRows;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.store.session.Journals;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Journals whose small entries are in the database, and whose large ones are in the bucket. */
final class ClusterJournals implements Journals {
  /** Beyond this, the database is slower than the bucket, and its log grows too fast. */
  private static final int MAX_ROW_BYTES = 512 << 10;

  private static final Pattern NAME =
      Pattern.compile(".*/([0-9]{1,18})-([0-9a-f]{16})-([0-9]{1,18})\\.[0-9a-f]{16}");

  private final JournalRows rows;
  private final Bucket bucket;
  private final IoSupplier<String> store;
  private volatile @Nullable String folder;

  /** {@code store} supplies the store's ID. */
  ClusterJournals(JournalRows rows, Bucket bucket, IoSupplier<String> store) {
    this.rows = rows;
    this.bucket = bucket;
    this.store = store;
  }

  private String folder() throws IOException {
    String known = folder;
    if (known == null) {
      known = "journal/" + store.get() + "/";
      folder = known;
    }
    return known;
  }

  @Override
  public List<Head> heads(List<Long> live) throws IOException {
    return live.isEmpty() ? List.of() : rows.heads(live);
  }

  @Override
  public List<Long> list() throws IOException {
    return rows.list();
  }

  @Override
  public Head claim(long live, @Nullable Position known, boolean mayBeAppended) throws IOException {
    return rows.claim(live, known, mayBeAppended);
  }

  @Override
  public Entry stage(Position position, int layer, byte[] bytes) throws IOException {
    if (bytes.length <= MAX_ROW_BYTES) {
      return new Entry(position.number(), layer, bytes.length, bytes, "");
    }
    // The random part keeps a delayed upload from replacing that of a later attempt.
    String object =
        folder()
            + position.live()
            + "-"
            + HexFormat.of().toHexDigits(position.writer())
            + "-"
            + position.number()
            + "."
            + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    bucket.put(object, bytes);
    return new Entry(position.number(), layer, bytes.length, new byte[0], object);
  }

  @Override
  public boolean append(Position position, Entry entry, long first, long diskBytes)
      throws IOException {
    return rows.append(position, entry, first, diskBytes);
  }

  @Override
  public List<Head> fence(List<Long> live) throws IOException {
    return rows.fence(live);
  }

  @Override
  public void visit(Head head, int firstLayer, IoConsumer<Entry> visitor) throws IOException {
    for (long from = head.first(); from < head.end(); ) {
      List<Entry> page = rows.entries(head, firstLayer, from);
      for (Entry entry : page) {
        visitor.accept(entry);
      }
      from = page.isEmpty() ? head.end() : page.getLast().number() + 1;
    }
  }

  @Override
  public byte @Nullable [] read(Entry entry) throws IOException {
    try {
      return entry.object().isEmpty()
          ? entry.bytes()
          : bucket.read(entry.object(), 0, entry.size());
    } catch (NoSuchFileException | EOFException e) {
      DebugLog.ignored("an object of a journal is missing", e);
      return null;
    }
  }

  @Override
  public void trim(long live, int firstLayer) throws IOException {
    bucket.delete(rows.trim(live, firstLayer));
  }

  @Override
  public void delete(long live) throws IOException {
    bucket.delete(rows.delete(live));
  }

  @Override
  public void reportWait(long live, Duration wait) throws IOException {
    rows.reportWait(live, wait);
  }

  /** Deletes the objects that crashes have left without an entry, and returns their size. */
  long deleteOrphans() throws IOException {
    AtomicLong bytes = new AtomicLong();
    bucket.list(folder(), folder(), page -> bytes.addAndGet(deleteOrphans(page)));
    return bytes.get();
  }

  private long deleteOrphans(List<Bucket.Listed> page) throws IOException {
    Map<String, Position> objects = new HashMap<>();
    for (Bucket.Listed listed : page) {
      Matcher name = NAME.matcher(listed.object());
      if (name.matches()) {
        objects.put(
            listed.object(),
            new Position(
                Long.parseLong(name.group(1)),
                HexFormat.fromHexDigitsToLong(name.group(2)),
                Long.parseLong(name.group(3))));
      }
    }
    List<String> unused = objects.isEmpty() ? List.of() : rows.unused(objects);
    bucket.delete(unused);
    return page.stream()
        .filter(listed -> unused.contains(listed.object()))
        .mapToLong(Bucket.Listed::size)
        .sum();
  }
}
