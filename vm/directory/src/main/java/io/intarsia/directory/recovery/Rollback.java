package io.intarsia.directory.recovery;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.catalog.Version;
import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.storing.StoredVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives each file whose data is missing the last state of it that the store has. */
final class Rollback {
  private static final int FILES_PER_SYNC = 1000;

  private final OpenFiles files;
  private final FileCheck check;
  private final @Nullable DirectoryCheckpoint checkpoint;
  private final List<Node> older = new ArrayList<>();

  /** The host files that have been written but not synced, by node. */
  private final Map<Long, Long> unsynced = new LinkedHashMap<>();

  Rollback(OpenFiles files, FileCheck check, @Nullable DirectoryCheckpoint checkpoint) {
    this.files = files;
    this.check = check;
    this.checkpoint = checkpoint;
  }

  /** Returns the files that are readable again, but may have lost their latest writes. */
  List<Node> run(List<Node> unreadable) throws IOException {
    for (Node node : unreadable) {
      restore(node);
      if (unsynced.size() == FILES_PER_SYNC) {
        adoptHostFiles();
      }
    }
    adoptHostFiles();
    return older;
  }

  private void restore(Node node) throws IOException {
    Node saved = checkpoint == null ? null : checkpoint.names().find(node.id());
    Slot slot = checkpoint == null ? null : checkpoint.slot(node.id());
    boolean hasBase = check.hasContent(node);
    boolean isSlotNewest =
        !hasBase
            || (saved != null
                && saved.size() < NodeContents.MIN_STORED_BYTES
                && saved.bytes().content() == node.bytes().content());
    if (slot != null && slot.version() != 0 && isSlotNewest) {
      restoreVersion(node, slot);
    } else if (checkpoint != null && saved != null && slot != null && isSlotNewest) {
      long number = files.names().newId();
      DirectoryOwner.give(Files.write(files.host().path(number), checkpoint.read(slot)));
      unsynced.put(node.id(), number);
      if (saved.modified() != node.modified()
          || slot.size() != node.size()
          || slot.written() != node.bytes().written()) {
        older.add(node);
      }
    } else if (hasBase) {
      restore(node, files.contents().content(node.bytes().content()), node);
    } else if (checkpoint != null && saved != null && saved.bytes().content() != 0) {
      restore(node, new NodeContents(checkpoint.names()).content(saved.bytes().content()), saved);
    }
  }

  private void restoreVersion(Node node, Slot slot) throws IOException {
    Version version = check.versions().find(slot.version(), slot.manifest());
    if (version != null) {
      files
          .contents()
          .placeOn(node.id(), slot.size(), StoredVersions.content(version), slot.size(), 0, 0);
      older.add(node);
    }
  }

  /** Without its overlay, a file has the size that it had when its content was stored. */
  private void restore(Node node, StoredContent content, Node state) throws IOException {
    if (check.has(content)) {
      Node.Bytes bytes = state.bytes();
      long size = bytes.written() == 0 ? state.size() : bytes.contentBytes();
      files.contents().placeOn(node.id(), size, content, bytes.contentBytes(), 0, 0);
      older.add(node);
    }
  }

  private void adoptHostFiles() throws IOException {
    if (!unsynced.isEmpty()) {
      files.host().syncAll();
    }
    for (Map.Entry<Long, Long> file : unsynced.entrySet()) {
      long number = file.getValue();
      files
          .contents()
          .place(
              file.getKey(), files.host().size(number), new Node.Bytes(number, 0, 0, 0), null, 0);
    }
    unsynced.clear();
  }

  /** The small files whose host file is older than their copy in the checkpoint. */
  List<Node> outdated() throws IOException {
    List<Node> outdated = new ArrayList<>();
    new NodeQueries(files.names())
        .written(batch -> {
          for (Node node : batch) {
            Slot slot = checkpoint == null ? null : checkpoint.slot(node.id());
            long written = node.bytes().written();
            if (slot != null
                && slot.written() == written
                && files.host().has(written)
                && files.host().modified(written) < slot.modified()) {
              outdated.add(node);
            }
          }
        });
    return outdated;
  }
}
