package io.intarsia.fuse.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A directory that is relisted after half a second. Positions are stable and never reused. */
public final class ChangingDirectory implements Directory {
  private static final long TTL_NANOS = Duration.ofMillis(500).toNanos();

  private final Source source;
  private final List<@Nullable Entry> entries = new ArrayList<>();
  private Map<EntryKey, Entry> known = Map.of();
  private Map<String, Entry> names = Map.of();
  private long lastListed = System.nanoTime() - TTL_NANOS;

  @FunctionalInterface
  public interface Source {
    /** The current entries, keyed by name and identity. */
    Map<EntryKey, NodeFactory> list() throws IOException;
  }

  /** An entry's key; the identity distinguishes successive entries of the same name. */
  public record EntryKey(String name, Object identity) {}

  /** Creates the node of an entry when the entry first appears. */
  @FunctionalInterface
  public interface NodeFactory {
    FuseNode make();
  }

  public ChangingDirectory(Source source) {
    this.source = source;
  }

  private void refresh() throws IOException {
    if (System.nanoTime() - lastListed < TTL_NANOS) {
      return;
    }
    Map<EntryKey, Entry> current = new HashMap<>();
    Map<String, Entry> byName = new HashMap<>();
    for (Map.Entry<EntryKey, NodeFactory> each : source.list().entrySet()) {
      EntryKey key = each.getKey();
      Entry entry = known.get(key);
      if (entry == null) {
        byte[] name = key.name().getBytes(StandardCharsets.UTF_8);
        entry = new Entry(entries.size(), name, each.getValue().make());
        entries.add(entry);
      }
      current.put(key, entry);
      byName.put(key.name(), entry);
    }
    known.forEach((key, entry) -> {
      if (!current.containsKey(key)) {
        entries.set(entry.position(), null);
      }
    });
    known = current;
    names = byName;
    lastListed = System.nanoTime();
  }

  @Override
  public boolean isChanging() {
    return true;
  }

  @Override
  public synchronized @Nullable Entry find(byte[] name) throws IOException {
    refresh();
    return names.get(new String(name, StandardCharsets.UTF_8));
  }

  @Override
  public synchronized Entry at(int position) throws IOException {
    Entry entry = entries.get(position);
    if (entry == null) {
      throw new ErrnoException(ErrnoException.ENOENT);
    }
    return entry;
  }

  @Override
  public void list(int from, Visitor visitor) throws IOException {
    List<Entry> current = new ArrayList<>();
    synchronized (this) {
      refresh();
      for (Entry entry : entries.subList(Math.min(from, entries.size()), entries.size())) {
        if (entry != null) {
          current.add(entry);
        }
      }
    }
    for (Entry entry : current) {
      if (!visitor.entry(entry)) {
        return;
      }
    }
  }
}
