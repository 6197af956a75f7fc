package io.intarsia.directory.checkpoint;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.FileCut;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.Slots;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.PatchedDisk;
import io.intarsia.library.progress.Progress;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Builds the disk of a checkpoint in a sparse file. It reads only the small files that have changed
 * since the previous checkpoint; the others keep their slots.
 */
final class CheckpointDisk implements Closeable {
  /** A host file's time may stay the same across writes that are closer together than this. */
  private static final long TIME_RESOLUTION_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final OpenFiles files;
  private final FileCut cut;
  private final @Nullable DirectoryCheckpoint previous;
  private final Path path;
  private final FileChannel staged;
  private final long firstNewSlot;
  private long end;
  private @Nullable ByteSource source;

  CheckpointDisk(OpenFiles files, FileCut cut, @Nullable DirectoryCheckpoint previous, Path path)
      throws IOException {
    this.files = files;
    this.cut = cut;
    this.previous = previous;
    this.path = path;
    this.firstNewSlot = previous == null ? DirectoryCheckpoint.SLOTS_START : previous.disk().size();
    this.end = firstNewSlot;
    this.staged =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
  }

  /**
   * Records in a copy of the database where the files without a stored content have their data.
   *
   * @param late the slots of large files that were stored after the copy was made
   * @param progress null to save no changed small file
   */
  void addSlots(Names copy, List<Slot> late, @Nullable Progress progress) throws IOException {
    Slots slots = new Slots(copy);
    slots.clear();
    slots.add(late);
    NodeQueries nodes = new NodeQueries(copy);
    List<Node> unsaved = new ArrayList<>(nodes.unstored());
    nodes.written(batch -> {
      List<Slot> added = new ArrayList<>();
      for (Node node : batch.stream().filter(CheckpointDisk::isSmall).toList()) {
        Slot slot = slot(node, progress);
        if (slot == null) {
          unsaved.add(node);
        } else {
          added.add(slot);
        }
      }
      slots.add(added);
    });
    if (previous != null) {
      slots.add(new EarlierData(previous).of(copy, unsaved));
    }
  }

  private static boolean isSmall(Node node) {
    return node.size() > 0 && node.size() < NodeContents.MIN_STORED_BYTES;
  }

  /** Null if the current data is lost, or is not saved. */
  private @Nullable Slot slot(Node node, @Nullable Progress progress) throws IOException {
    Slot old = previous == null ? null : previous.slot(node.id());
    long written = node.bytes().written();
    if (!files.host().has(written)) {
      return null;
    }
    long modified = files.host().modified(written);
    if (old != null
        && old.equals(Slot.inDisk(node.id(), old.start(), node.size(), written, modified))) {
      return old;
    }
    byte[] earlier = cut.small().get(node.id());
    boolean isSettled = earlier == null && Math.abs(Names.now() - modified) > TIME_RESOLUTION_NANOS;
    byte[] bytes = progress == null || earlier != null ? earlier : read(node);
    if (progress == null || bytes == null) {
      return null;
    }
    progress.advance(bytes.length);
    Slot slot =
        Slot.inDisk(
            node.id(),
            end,
            bytes.length,
            written,
            isSettled && node.bytes().content() == 0 ? modified : Slots.UNKNOWN);
    write(end, bytes);
    end +=
        Math.ceilDiv(bytes.length, DirectoryCheckpoint.SLOT_UNIT_BYTES)
            * (long) DirectoryCheckpoint.SLOT_UNIT_BYTES;
    return slot;
  }

  /** Null if the file has become large. One that was deleted meanwhile still has its host file. */
  private byte @Nullable [] read(Node node) throws IOException {
    FileBytes file;
    try {
      file = files.open(node.id());
    } catch (ErrnoException e) {
      Path host = files.host().path(node.bytes().written());
      return Files.isRegularFile(host) && Files.size(host) <= DirectoryCheckpoint.MAX_SLOT_BYTES
          ? Files.readAllBytes(host)
          : null;
    }
    try {
      return file.snapshots().readAll(DirectoryCheckpoint.MAX_SLOT_BYTES);
    } finally {
      files.close(file);
    }
  }

  private void write(long offset, byte[] bytes) throws IOException {
    for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
      staged.write(rest, offset + rest.position());
    }
  }

  /** Adds the database, which must be closed, and returns the disk. */
  ChangedDisk finish(Path database, RangeList slots) throws IOException {
    long databaseBytes = Files.size(database);
    if (databaseBytes > DirectoryCheckpoint.SLOTS_START) {
      throw new IOException("the live directory has too many files for a checkpoint");
    }
    Files.copy(database, Channels.newOutputStream(staged));
    if (staged.size() < end) {
      write(end - 1, new byte[1]);
    }
    ByteSource bytes = FileSource.open(path);
    source = bytes;
    if (previous == null) {
      return StoredVersions.whole(bytes);
    }
    RangeCollector changed = new RangeCollector();
    changed.add(0, Math.max(databaseBytes, previous.databaseBytes()));
    changed.add(
        new Slots(previous.names()).ranges(DirectoryCheckpoint.SLOT_UNIT_BYTES).without(slots));
    changed.add(firstNewSlot, end);
    ChangedRanges changes = ChangedRanges.of(changed.list(), end);
    return new ChangedDisk(
        new PatchedDisk(previous.disk(), bytes, changes),
        StoredVersions.manifest(previous.version()),
        0,
        changes);
  }

  @Override
  public void close() throws IOException {
    try (staged;
        ByteSource _ = source) {
      Files.delete(path);
    }
  }
}
