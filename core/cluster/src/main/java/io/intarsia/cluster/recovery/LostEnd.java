package io.intarsia.cluster.recovery;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembers where a damaged log ended, because it looks complete once that end has been removed.
 * Specified in docs/internals/formats/recovery-log.md.
 */
public final class LostEnd {
  private static final String SUSPECTED = "suspected-";
  private static final String CONFIRMED = "lost";

  private final LogFolder folder;

  LostEnd(LogFolder folder) {
    this.folder = folder;
  }

  /** Notes the last entry of a log that is damaged. */
  void suspect() throws IOException {
    List<String> entries = folder.entries("");
    if (!entries.isEmpty()) {
      folder.bucket().put(object(SUSPECTED + entries.getLast()), new byte[1]);
    }
  }

  /** Confirms the loss if the log, which is intact up to {@code last}, used to be longer. */
  void compare(String last) throws IOException {
    List<String> ends = list(SUSPECTED);
    if (ends.stream().anyMatch(end -> end.compareTo(object(SUSPECTED + last)) > 0)) {
      confirm();
    }
    folder.bucket().delete(ends);
  }

  void confirm() throws IOException {
    folder.bucket().put(object(CONFIRMED), new byte[1]);
  }

  public boolean isConfirmed() throws IOException {
    return !list(CONFIRMED).isEmpty();
  }

  public void forget() throws IOException {
    folder.bucket().delete(object(CONFIRMED));
  }

  /** These sort before the entries, so that they stay when the end of the log is moved away. */
  private String object(String name) {
    return folder.object("-" + name);
  }

  private List<String> list(String prefix) throws IOException {
    List<String> objects = new ArrayList<>();
    folder
        .bucket()
        .list(
            object(prefix),
            object(""),
            page -> page.forEach(listed -> objects.add(listed.object())));
    return objects;
  }
}
