package io.intarsia.store.simulation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A simulated disk with its current and its durable state. Names are absolute paths. */
final class Disk {
  private final TreeMap<String, Node> names = new TreeMap<>();
  private final Map<String, Node> durable = new TreeMap<>();
  private final List<Change> unsynced = new ArrayList<>();

  /** Changes whose process died just before syncing them. */
  private final Set<Change> abandoned = Collections.newSetFromMap(new IdentityHashMap<>());

  Disk() {
    Node root = new Node(true);
    names.put("/", root);
    durable.put("/", root);
  }

  /** Adds the files of another disk, as if they had been written and synced. */
  void copyFrom(Disk other) {
    other.names.forEach((name, node) -> {
      Node copy = new Node(node.isDirectory());
      copy.write(0, other.bytes(name, Integer.MAX_VALUE));
      copy.sync();
      names.put(name, copy);
    });
    durable.putAll(names);
  }

  static String parent(String name) {
    int slash = name.lastIndexOf('/');
    return slash <= 0 ? "/" : name.substring(0, slash);
  }

  @Nullable Node get(String name) {
    return names.get(name);
  }

  /** The first bytes of a file; fewer if it is shorter. */
  byte[] bytes(String name, int maxLength) {
    Node node = names.get(name);
    if (node == null) {
      throw new AssertionError(name + " is missing");
    }
    byte[] bytes = new byte[Math.min(maxLength, node.length())];
    node.read(0, bytes, bytes.length);
    return bytes;
  }

  boolean hasParent(String name) {
    Node parent = names.get(parent(name));
    return parent != null && parent.isDirectory();
  }

  /** The names in a directory, sorted. */
  List<String> children(String directory) {
    List<String> children = new ArrayList<>();
    String prefix = directory + "/";
    for (String name : names.tailMap(prefix, false).keySet()) {
      if (!name.startsWith(prefix)) {
        break;
      }
      if (name.indexOf('/', prefix.length()) < 0) {
        children.add(name);
      }
    }
    return children;
  }

  Node create(String name, boolean isDirectory) {
    Node node = new Node(isDirectory);
    change(new Change(null, name, node));
    return node;
  }

  void delete(String name) {
    change(new Change(name, null, null));
  }

  void rename(String from, String to) {
    change(new Change(from, to, names.get(from)));
  }

  private void change(Change change) {
    change.apply(names);
    unsynced.add(change);
  }

  long usedBytes() {
    long used = 0;
    for (Node node : names.values()) {
      used += node.length();
    }
    return used;
  }

  boolean hasPendingChanges(String directory) {
    return unsynced.stream().anyMatch(change -> change.isIn(directory));
  }

  /** Marks a directory's pending changes as those that a power failure should lose first. */
  void abandonChanges(String directory) {
    unsynced.stream().filter(change -> change.isIn(directory)).forEach(abandoned::add);
  }

  boolean hasAbandonedChanges(String directory) {
    return unsynced.stream()
        .anyMatch(change -> abandoned.contains(change) && change.isIn(directory));
  }

  /** Makes a directory's entries durable. */
  void syncDirectory(String directory) {
    BitSet chosen = new BitSet();
    for (int i = 0; i < unsynced.size(); i++) {
      chosen.set(i, unsynced.get(i).isIn(directory));
    }
    makeDurable(chosen);
  }

  private void makeDurable(BitSet chosen) {
    addPrerequisites(chosen);
    List<Change> left = new ArrayList<>();
    for (int i = 0; i < unsynced.size(); i++) {
      if (chosen.get(i)) {
        unsynced.get(i).apply(durable);
      } else {
        left.add(unsynced.get(i));
      }
    }
    unsynced.clear();
    unsynced.addAll(left);
  }

  private void addPrerequisites(BitSet chosen) {
    for (int later = unsynced.size() - 1; later > 0; later--) {
      for (int i = 0; chosen.get(later) && i < later; i++) {
        if (unsynced.get(later).dependsOn(unsynced.get(i))) {
          chosen.set(i);
        }
      }
    }
  }

  /** Decides which pending changes survive the next power failure, with their prerequisites. */
  void persistOnly(Predicate<Change> survives) {
    BitSet chosen = new BitSet();
    for (int i = 0; i < unsynced.size(); i++) {
      chosen.set(i, survives.test(unsynced.get(i)));
    }
    makeDurable(chosen);
    unsynced.clear();
  }

  void persistAllButAbandoned() {
    persistOnly(change -> !abandoned.contains(change));
  }

  /**
   * Simulates a power failure, which loses some unsynced changes; see
   * docs/internals/fault-model.md.
   */
  void failPower(Random random) {
    if (unsynced.stream().anyMatch(abandoned::contains) && random.nextInt(4) > 0) {
      persistAllButAbandoned();
    }
    BitSet kept = new BitSet();
    int count = unsynced.size();
    switch (random.nextInt(4)) {
      case 0 -> kept.clear();
      case 1 -> kept.set(0, count);
      case 2 -> kept.set(0, random.nextInt(count + 1));
      default -> {
        for (int i = 0; i < count; i++) {
          kept.set(i, random.nextBoolean());
        }
      }
    }
    makeDurable(kept);
    unsynced.clear();
    names.clear();
    names.put("/", new Node(true));
    durable.forEach((name, node) -> {
      if (hasParent(name)) { // sorted, so parents come first
        names.put(name, node.afterPowerFailure(random));
      }
    });
    durable.clear();
    durable.putAll(names);
  }
}
