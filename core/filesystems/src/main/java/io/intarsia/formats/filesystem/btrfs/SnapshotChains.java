package io.intarsia.formats.filesystem.btrfs;

import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.table.LongColumn;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.Snapshots;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Chains the subvolumes of each family in the order in which they are added, and records at which
 * steps each inode changes. The memory follows the differences, not the number of files.
 */
final class SnapshotChains implements Snapshots.SharedInodes {
  private static final int BYTES_PER_CHANGE = 48;

  private final SubvolumeTree tree;
  private final Families families;
  private final TreeDiff diff;
  private final Map<UUID, Integer> lastAdded = new HashMap<>();
  private final BitSet related = new BitSet();

  /** For each subvolume, the first of its chain, and its distance from that. */
  private final int[] first;

  private final int[] step;

  /** The row of an inode's last change, by its number in the first subvolume. */
  private final LongIntMap lastRow = new LongIntMap();

  private final LongColumn changedIn = new LongColumn();
  private final LongColumn previousRow = new LongColumn();

  SnapshotChains(SubvolumeTree tree) {
    this.tree = tree;
    this.families = new Families(tree);
    this.diff = new TreeDiff(tree.subvolumes().volume());
    this.first = new int[tree.count()];
    this.step = new int[tree.count()];
    Arrays.setAll(first, i -> i);
  }

  @Override
  public long add(Snapshots.Subvolume subvolume) throws IOException {
    int number = InodeNumber.of(subvolume.root()).subvolume();
    Integer previous = lastAdded.put(families.of(tree.item(number)), number);
    long[] changed = previous == null ? null : differences(number, previous);
    if (previous == null || changed == null) {
      return 0;
    }
    first[number] = first[previous];
    step[number] = step[previous] + 1;
    related.set(previous);
    related.set(number);
    for (long inode : changed) {
      long key = InodeNumber.of(first[number], InodeNumber.of(inode).objectId());
      previousRow.add(lastRow.get(key));
      lastRow.put(key, changedIn.size());
      changedIn.add(number);
    }
    return (long) changed.length * BYTES_PER_CHANGE;
  }

  /**
   * Null if they are unknown. The subvolume then starts a chain, and its listing reports damage.
   */
  private long @Nullable [] differences(int number, int previous) throws IOException {
    Subvolumes subvolumes = tree.subvolumes();
    ChangedInodes changed = new ChangedInodes(subvolumes);
    try {
      diff.compare(subvolumes, number, subvolumes, previous, id -> changed.add(number, id));
      // Equal entries lead to a nested subvolume in its parent, and to a placeholder elsewhere.
      for (int parent : List.of(number, previous)) {
        for (SubvolumeTree.Link link : tree.children(parent)) {
          changed.add(number, link.directory());
        }
      }
      return changed.sorted();
    } catch (MalformedException | OutOfRangeException | Snapshots.TooManyChangesException e) {
      DebugLog.ignored("cannot compare two btrfs subvolumes", e);
      return null;
    }
  }

  @Override
  public boolean hasRelatives(long inode) {
    return related.get(InodeNumber.of(inode).subvolume());
  }

  @Override
  public long original(long inode) {
    InodeNumber name = InodeNumber.of(inode);
    if (name.placeholder() || step[name.subvolume()] == 0) {
      return inode;
    }
    long inFirst = InodeNumber.of(first[name.subvolume()], name.objectId());
    int row = lastRow.get(inFirst);
    while (row != LongIntMap.ABSENT && step[changedIn.getInt(row)] > step[name.subvolume()]) {
      row = previousRow.getInt(row);
    }
    return row == LongIntMap.ABSENT
        ? inFirst
        : InodeNumber.of(changedIn.getInt(row), name.objectId());
  }
}
