package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsImage.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.FuzzInputs;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Snapshots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Mutates two states of a file system, keeping the checksums valid, and compares them and their
 * snapshots as a check-in does.
 *
 * <p>Linux wrote both, in the geometry of {@link BtrfsImage#small}. The subvolume {@code live} has
 * 24 files, a hard link and a nested subvolume. Between the states, files were added, changed and
 * deleted, one was overwritten in place, and one snapshot each was taken, moved and deleted.
 */
class BtrfsComparisonFuzzTest {
  @RegisterExtension static final FuzzInputs INPUTS = new FuzzInputs();

  private static final int MAX_CHANGES = 32;
  private static final int MAX_CHANGE_BYTES = 8;

  private static byte[] earlier = {};
  private static byte[] later = {};
  private static RangeList changed = new RangeList();

  /** The offsets of the blocks that the comparison of the intact states reads. */
  private static List<Integer> blocks = List.of();

  @BeforeAll
  static void compareIntactStates() throws IOException {
    earlier = BtrfsImage.resource("earlier.img.gz");
    later = BtrfsImage.resource("later.img.gz");
    changed = new RangeList();
    for (int at = 0; at < later.length; at += NODE) {
      if (!Arrays.equals(earlier, at, at + NODE, later, at, at + NODE)) {
        changed.add(at, at + NODE);
      }
    }
    State before = new State(earlier);
    State now = new State(later);
    assertThat(compare(before, now)).isPositive();
    now.readBlocks.addAll(before.readBlocks);
    blocks = List.copyOf(now.readBlocks);
  }

  @FuzzTest(maxDuration = "3h")
  void failsOnlyAsDeclared(FuzzedDataProvider data) throws IOException {
    State before = new State(earlier);
    State now = new State(later);
    for (int i = 0; i < MAX_CHANGES && data.remainingBytes() > 0; i++) {
      List<State> states =
          data.pickValue(List.of(List.of(before, now), List.of(before), List.of(now)));
      int block = data.pickValue(blocks);
      int at = data.consumeInt(0, NODE - MAX_CHANGE_BYTES);
      byte[] change = data.consumeBytes(data.consumeInt(1, MAX_CHANGE_BYTES));
      states.forEach(state -> state.write(block, at, change));
    }
    try {
      INPUTS.parsed(compare(before, now) > 0);
    } catch (MalformedException
        | UnsupportedException
        | OutOfRangeException
        | Snapshots.TooManyChangesException expected) {
      // A check-in then lists the file system in full.
    }
  }

  /** Returns the number of changed inodes. */
  private static int compare(State before, State now) throws IOException {
    FileSystem present = BtrfsFileSystem.READER.open(now);
    Snapshots snapshots = Objects.requireNonNull(present.snapshots());
    Snapshots.Comparison found = snapshots.since(BtrfsFileSystem.READER.open(before), changed);
    if (found == null) {
      return 0;
    }
    List<Long> inodes = new ArrayList<>();
    found.changes().changed(inodes::add);
    Snapshots.SharedInodes shared = snapshots.sharedInodes();
    for (long inode : walk(present)) {
      if (snapshots.subvolumeOf(inode).root() == inode) {
        shared.add(snapshots.subvolumeOf(inode));
      }
      present.inode(shared.original(inode));
      if (found.changes().isSame(inode)) {
        found.before().inode(inode);
      }
    }
    return inodes.size();
  }

  /** All inodes that have a path, each after its directory. */
  private static List<Long> walk(FileSystem fileSystem) throws IOException {
    List<Long> inodes = new ArrayList<>(List.of(fileSystem.root().number()));
    Set<Long> seen = new HashSet<>(inodes);
    for (int i = 0; i < inodes.size(); i++) {
      Inode inode = fileSystem.inode(inodes.get(i));
      if (inode.type() == FileType.DIRECTORY) {
        fileSystem.list(
            inode,
            (_, child) -> {
              if (seen.add(child)) {
                inodes.add(child);
              }
            });
      }
    }
    return inodes;
  }

  /** Copies only the mutated blocks, since copying an image takes longer than comparing it. */
  private static final class State extends AbstractSource {
    private final byte[] image;
    private final Map<Integer, byte[]> mutated = new HashMap<>();
    private final Set<Integer> readBlocks = new TreeSet<>();

    State(byte[] image) {
      super("image", image.length);
      this.image = image;
    }

    void write(int block, int at, byte[] change) {
      byte[] bytes =
          mutated.computeIfAbsent(block, _ -> Arrays.copyOfRange(image, block, block + NODE));
      System.arraycopy(change, 0, bytes, at, change.length);
      BtrfsImage.fixChecksum(bytes, 0, NODE);
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      Ranges.check(this, offset, length);
      for (int done = 0; done < length; ) {
        int at = (int) offset + done;
        int skip = at % NODE;
        int count = Math.min(length - done, NODE - skip);
        byte[] own = mutated.get(at - skip);
        System.arraycopy(
            own == null ? image : own, own == null ? at : skip, target, targetOffset + done, count);
        readBlocks.add(at - skip);
        done += count;
      }
    }
  }
}
