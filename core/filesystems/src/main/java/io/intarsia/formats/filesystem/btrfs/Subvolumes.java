package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The undeleted subvolumes and snapshots, starting with the top level as number 0.
 *
 * @param numbers by id
 */
record Subvolumes(Volume volume, long[] ids, @Nullable TreeRoot[] roots, LongIntMap numbers) {
  /** At 100 bytes each, 6 MiB. */
  static final int MAX_SUBVOLUMES = 1 << 16;

  static Subvolumes read(Volume volume) throws IOException {
    List<Long> ids = new ArrayList<>();
    List<TreeRoot> roots = new ArrayList<>();
    Cursor cursor = volume.cursor(volume.superblock().root());
    boolean found = cursor.seek(new Key(FS_TREE, ROOT_ITEM, 0));
    while (found && cursor.objectId() >= 0) {
      if (cursor.type() == ROOT_ITEM && isSubvolume(cursor.objectId())) {
        TreeRoot root = volume.root(cursor);
        long id = cursor.objectId();
        if (!ids.isEmpty() && ids.getLast() == id) {
          ids.removeLast();
          roots.removeLast();
        }
        if (LittleEndian.u32(cursor.bytes(), cursor.dataAt() + ROOT_REFS) != 0) {
          checkLimit(volume, ids.size());
          ids.add(id);
          roots.add(root);
        }
      }
      found = cursor.next();
    }
    if (ids.isEmpty() || ids.getFirst() != FS_TREE) {
      throw volume.bad("root tree: no top-level subvolume");
    }
    long[] array = new long[ids.size()];
    Arrays.setAll(array, ids::get);
    LongIntMap numbers = new LongIntMap();
    ids.forEach(id -> numbers.put(id, numbers.size()));
    return new Subvolumes(volume, array, roots.toArray(new TreeRoot[0]), numbers);
  }

  private static boolean isSubvolume(long id) {
    return id == FS_TREE || id >= FIRST_FREE;
  }

  private static void checkLimit(Volume volume, int count) throws UnsupportedException {
    if (count == MAX_SUBVOLUMES) {
      throw volume.unsupported("more than " + MAX_SUBVOLUMES + " btrfs subvolumes");
    }
  }

  /** The number of a subvolume by its id; negative when there is none. */
  int indexOf(long id) {
    return id < 0 ? -1 : numbers.get(id);
  }

  int count() {
    return ids.length;
  }

  /**
   * Gives the subvolumes other numbers.
   *
   * @param shown for each new number, the subvolume that it shows, or -1
   * @param linked for each subvolume, the new number that its directory entry leads to
   */
  Subvolumes renumbered(int[] shown, int[] linked) {
    long[] newIds = new long[shown.length];
    @Nullable TreeRoot[] newRoots = new TreeRoot[shown.length];
    for (int i = 0; i < shown.length; i++) {
      if (shown[i] >= 0) {
        newIds[i] = ids[shown[i]];
        newRoots[i] = roots[shown[i]];
      }
    }
    LongIntMap newNumbers = new LongIntMap();
    for (int i = 0; i < count(); i++) {
      newNumbers.put(ids[i], linked[i]);
    }
    return new Subvolumes(volume, newIds, newRoots, newNumbers);
  }

  TreeRoot root(int subvolume) throws MalformedException {
    TreeRoot root = subvolume < roots.length ? roots[subvolume] : null;
    if (root == null) {
      throw volume.bad("subvolume ID");
    }
    return root;
  }

  Cursor cursor(int subvolume) throws MalformedException {
    return volume.cursor(root(subvolume));
  }

  /** Whether {@code child} is linked here, as opposed to a stale entry inherited by a snapshot. */
  boolean isLinkedAt(int parent, long directory, byte[] name, long child) throws IOException {
    Key wanted = new Key(ids[parent], ROOT_REF, child);
    Cursor cursor = volume.cursor(volume.superblock().root());
    if (!cursor.seek(wanted) || !cursor.key().equals(wanted) || cursor.dataSize() < REF_NAME) {
      return false;
    }
    byte[] b = cursor.bytes();
    int at = cursor.dataAt();
    int length = LittleEndian.u16(b, at + REF_NAME_LEN);
    return LittleEndian.i64(b, at + REF_DIRID) == directory
        && length <= cursor.dataSize() - REF_NAME
        && Arrays.equals(b, at + REF_NAME, at + REF_NAME + length, name, 0, name.length);
  }
}
