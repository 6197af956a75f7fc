package io.intarsia.directory;

import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.Tree;
import io.intarsia.directory.recovery.DatabaseFile;
import io.intarsia.directory.recovery.DirectoryLayout;
import io.intarsia.directory.recovery.FileCheck;
import io.intarsia.library.directory.DirectoryDamage;
import io.intarsia.library.maintenance.DirectoryUsage;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Describes a directory, whether or not it is mounted. Changes nothing. */
record DirectoryReports(DatabaseFile database, FileCheck check) {
  static final String CHECKPOINT = DirectoryDamage.PREFIX + " (checkpoint)";
  static final String DELETED = DirectoryDamage.PREFIX + " (deleted or replaced data)";

  /** Finding a path takes a pass over all names. */
  private static final int MAX_PATHS = 1000;

  DirectoryUsage usage() throws IOException {
    NodeQueries nodes = new NodeQueries(check.names());
    DirectoryUsage totals = nodes.usage();
    long pendingBytes = totals.pendingBytes();
    for (Node node : nodes.large()) {
      pendingBytes += check.host().writtenBytes(node.bytes().written());
    }
    for (StoredContent frozen : new NodeContents(check.names()).withVersion(0)) {
      pendingBytes += frozen.dataBytes();
    }
    return new DirectoryUsage(
        totals.files(), totals.sizeBytes(), totals.deduplicatedBytes(), pendingBytes);
  }

  /** The files whose data is missing, and data that only a repair can give names. */
  List<Damage> damage() throws IOException {
    DirectoryLayout layout = database.layout();
    String file = layout.relative(layout.database());
    List<Damage> found = new ArrayList<>();
    List<Node> unreadable = check.unreadable();
    for (Node node : unreadable.subList(0, Math.min(MAX_PATHS, unreadable.size()))) {
      found.add(
          check.hasWritten(node)
              ? DirectoryDamage.of(file, "the store lacks the data of " + path(node))
              : DirectoryDamage.of(
                  layout.relative(check.host().path(node.bytes().written())),
                  "missing or incomplete, so " + path(node) + " cannot be read"));
    }
    if (unreadable.size() > MAX_PATHS) {
      found.add(
          DirectoryDamage.of(file, unreadable.size() - MAX_PATHS + " more files cannot be read"));
    }
    if (!database.abandonedImages(check.versions().image()).isEmpty()) {
      found.add(
          DirectoryDamage.of(file, "has no names for the files of an earlier live directory"));
    }
    return found;
  }

  String path(Node node) throws IOException {
    return DirectoryDamage.PREFIX + new Tree(check.names()).path(node.id());
  }

  /** What a hidden version, given as {@code NAME@V}, holds; empty if it is not this directory's. */
  List<String> paths(String version) throws IOException {
    String image = check.versions().image();
    if (version.startsWith(DirectoryCheckpoint.imageFor(image) + "@")) {
      return List.of(CHECKPOINT);
    }
    if (!version.startsWith(image + "@")) {
      return List.of();
    }
    List<String> paths = new ArrayList<>();
    int number = Integer.parseInt(version.substring(image.length() + 1));
    for (StoredContent content : new NodeContents(check.names()).withVersion(number)) {
      for (Node node : new NodeQueries(check.names()).backedBy(content.id())) {
        if (node.links() > 0 && paths.size() < MAX_PATHS && check.has(content)) {
          paths.add(path(node));
        }
      }
    }
    return paths.isEmpty() ? List.of(DELETED) : paths;
  }
}
