package io.intarsia.fuse.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A small directory whose entries never change. */
public final class FixedDirectory implements Directory {
  private final List<Entry> entries = new ArrayList<>();

  public FixedDirectory(Map<String, FuseNode> nodes) {
    nodes.forEach((name, node) ->
        entries.add(new Entry(entries.size(), name.getBytes(StandardCharsets.UTF_8), node)));
  }

  @Override
  public @Nullable Entry find(byte[] name) {
    for (Entry entry : entries) {
      if (Arrays.equals(entry.name(), name)) {
        return entry;
      }
    }
    return null;
  }

  @Override
  public Entry at(int position) {
    return entries.get(position);
  }

  @Override
  public void list(int from, Visitor visitor) throws IOException {
    for (int i = from; i < entries.size() && visitor.entry(entries.get(i)); i++) {}
  }
}
