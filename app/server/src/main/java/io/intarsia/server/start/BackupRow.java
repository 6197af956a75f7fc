package io.intarsia.server.start;

import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.history.VersionSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A restore point or a failed attempt on a VM's page.
 *
 * @param point null if the attempt has left no backup
 */
public record BackupRow(BackupRun run, @Nullable VersionSummary point) {
  /**
   * Newest first.
   *
   * @param attempts those for the VM's current image, whose versions are {@code current}
   * @param points the VM's backups in all images
   */
  static List<BackupRow> of(
      List<BackupRun> attempts, Map<Integer, VersionSummary> current, List<VersionSummary> points) {
    List<BackupRow> rows = new ArrayList<>();
    Set<VersionSummary> others = new LinkedHashSet<>(points);
    for (BackupRun run : attempts) {
      VersionSummary point = current.get(run.version());
      if (point != null || run.error() != null) {
        rows.add(new BackupRow(run, point));
        others.remove(point);
      }
    }
    for (VersionSummary point : others) {
      Instant time = Instant.parse(point.created()).truncatedTo(ChronoUnit.SECONDS);
      String consistency = BackupDescription.consistencyKey(point);
      rows.add(
          new BackupRow(
              new BackupRun(time, point.version(), null, List.of(), consistency, 0, 0), point));
    }
    rows.sort(Comparator.comparing(row -> row.run.time(), Comparator.reverseOrder()));
    return rows;
  }
}
