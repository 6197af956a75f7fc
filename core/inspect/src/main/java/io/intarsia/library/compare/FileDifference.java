package io.intarsia.library.compare;

import java.io.IOException;
import java.util.List;

/** A path that differs between two versions, with components as in {@link Comparison.Modified}. */
public record FileDifference(Kind kind, byte[] path, List<String> changed) {
  public enum Kind {
    ADDED,
    REMOVED,
    MODIFIED
  }

  /** Receives differences as they are found. */
  @FunctionalInterface
  public interface Visitor {
    void found(FileDifference difference) throws IOException;
  }

  /** Whether only the timestamp differs, as for most files in a rebuilt image. */
  public boolean isTimeOnly() {
    return changed.equals(List.of("mtime"));
  }
}
