package io.intarsia.library.defaults;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The versions behind a new one, by their creation times in milliseconds, which are the same in
 * every store.
 *
 * @param contained those whose changes it has; empty for a fresh build
 * @param settled the releases that the sender has already ranked against it
 */
public record History(List<Long> contained, List<Long> settled) {
  static final History NONE = new History(List.of(), List.of());

  public History {
    contained = List.copyOf(contained);
    settled = List.copyOf(settled);
  }

  /** That of a version which is about to be made from one that has this history. */
  public static History after(Instant source, @Nullable History earlier) {
    List<Long> contained = new ArrayList<>(List.of(source.toEpochMilli()));
    contained.addAll(Objects.requireNonNullElse(earlier, NONE).contained);
    return new History(contained, List.of());
  }
}
