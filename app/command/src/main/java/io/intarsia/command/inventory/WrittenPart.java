package io.intarsia.command.inventory;

import java.util.ArrayList;
import java.util.List;

/**
 * The journal's entry for a part.
 *
 * @param packages the number of package rows
 * @param files the number of file rows
 * @param bytes the total size of both files
 * @param notes a digest of the package readers' warnings, or "" if there were none
 * @param system the last four cells of the version's row in {@link Table#VERSIONS}
 */
record WrittenPart(long packages, long files, long bytes, String notes, List<String> system) {
  static WrittenPart of(List<String> values) {
    return new WrittenPart(
        Long.parseLong(values.get(0)),
        Long.parseLong(values.get(1)),
        Long.parseLong(values.get(2)),
        values.get(3),
        values.subList(4, values.size()));
  }

  List<String> values() {
    List<String> values =
        new ArrayList<>(
            List.of(Long.toString(packages), Long.toString(files), Long.toString(bytes), notes));
    values.addAll(system);
    return values;
  }

  long rows(Table table) {
    return table == Table.PACKAGES ? packages : files;
  }
}
