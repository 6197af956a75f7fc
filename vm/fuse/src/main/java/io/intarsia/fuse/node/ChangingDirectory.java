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
  private static final long FRESH_NANOS = Duration.ofMillis(500).toNanos();

  private final Source source;
  private final List<@Nullable Entry> entries = new ArrayList<>();
  private Map<Thing, Entry> known = Map.of();
  private Map<String, Entry> names = Map.of();
  private long asked = System.nanoTime() - FRESH_NANOS;

  @FunctionalInterface
  public interface Source {
    /** The current entries, keyed by name and identity. */
    Map<Thing, Maker> list() throws IOException;
  }

  /** An entry's key; the identity distinguishes successive entries of the same name. */
  public record Thing(String name, Object identity) {}

  /** Makes the node of an entry when the entry appears. */
  @FunctionalInterface
  public interface Maker {
    Node make();
  }

  public ChangingDirectory(Source source) {
    this.source = source;
  }

  private void refresh() throws IOException {
    if (System.nanoTime() - asked < FRESH_NANOS) {
      return;
    }
    Map<Thing, Entry> there = new HashMap<>();
    Map<String, Entry> byName = new HashMap<>();
    for (Map.Entry<Thing, Maker> each : source.list().entrySet()) {
      Thing thing = each.getKey();
      Entry entry = known.get(thing);
      if (entry == null) {
        byte[] name = thing.name().getBytes(StandardCharsets.UTF_8);
        entry = new Entry(entries.size(), name, each.getValue().make());
        entries.add(entry);
      }
      there.put(thing, entry);
      byName.put(thing.name(), entry);
    }
    known.forEach((thing, entry) -> {
      if (!there.containsKey(thing)) {
        entries.set(entry.position(), null);
      }
    });
    known = there;
    names = byName;
    asked = System.nanoTime();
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
      throw new Refusal(Refusal.ENOENT);
    }
    return entry;
  }

  @Override
  public void list(int from, Visitor visitor) throws IOException {
    List<Entry> there = new ArrayList<>();
    synchronized (this) {
      refresh();
      for (Entry entry : entries.subList(Math.min(from, entries.size()), entries.size())) {
        if (entry != null) {
          there.add(entry);
        }
      }
    }
    for (Entry entry : there) {
      if (!visitor.entry(entry)) {
        return;
      }
    }
  }
}
