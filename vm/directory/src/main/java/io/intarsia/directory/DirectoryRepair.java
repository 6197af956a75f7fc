package io.intarsia.directory;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.Version;
import io.intarsia.directory.checkpoint.Checkpoints;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.recovery.DatabaseFile;
import io.intarsia.directory.recovery.DirectoryLayout;
import io.intarsia.directory.recovery.LostAndFound;
import io.intarsia.directory.recovery.Reconciliation;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.DirectoryService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Completes and describes the repair that opening a directory has begun. */
record DirectoryRepair(OpenDirectory directory) {
  private static final int MAX_LISTED = 1000;

  DirectoryService.Repaired run() throws IOException {
    OpenDirectory.Recovered recovered = directory.recovered();
    Reconciliation.Result files = recovered.files();
    DirectoryReports reports = directory.reports();
    DirectoryLayout layout = reports.database().layout();
    List<String> notes = new ArrayList<>();
    List<String> lost = new ArrayList<>();
    String abandoned = rescueAbandoned(reports.database());
    Stream.of(recovered.database(), files.lostAndFound(), abandoned)
        .filter(Objects::nonNull)
        .forEach(notes::add);
    if (files.lostAndFound() != null || abandoned != null) {
      lost.add(layout.relative(layout.database()));
    }
    for (Node node : files.older().stream().limit(MAX_LISTED).toList()) {
      lost.add(reports.path(node));
      notes.add(lost.getLast() + " has lost its latest writes, and has an earlier content again");
    }
    if (files.restored() > files.older().size()) {
      notes.add(
          "restored %d of the live directory's small files from its checkpoint"
              .formatted(files.restored() - files.older().size()));
    }
    if (!files.unreadable().isEmpty()) {
      notes.add("delete the files in the live directory that still cannot be read");
    }
    boolean hasNewNames = recovered.database() != null || abandoned != null;
    return new DirectoryService.Repaired(files.restored() + (hasNewNames ? 1 : 0), notes, lost);
  }

  /** Moves the versions of other directories into this one; null if there are none. */
  private @Nullable String rescueAbandoned(DatabaseFile database) throws IOException {
    Checkpoints parts = directory.checkpoints();
    LostAndFound found = new LostAndFound(directory.files());
    for (String image : database.abandonedImages(parts.contents().image())) {
      try (StoredVersions old = StoredVersions.of(database.library(), image)) {
        for (Version version : old.all()) {
          int number = StoredVersions.number(version);
          try (ByteSource disk = old.library().openDisk(StoredVersions.manifest(version), 0)) {
            parts.storer().fill(found.create("earlier-" + number, version.created()), disk);
          }
          directory.files().names().sync();
          old.remove(number);
        }
      }
    }
    return found.note();
  }
}
