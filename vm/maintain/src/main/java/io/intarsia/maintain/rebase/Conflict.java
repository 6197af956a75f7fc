package io.intarsia.maintain.rebase;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A path that both the image and its base changed, and differently.
 *
 * @param path absolute, in the bytes of the disk
 * @param common version that both began with, in which the file was; null where it was not there
 * @param ours the same of the image
 * @param theirs the same of the new base
 * @param records in a file of records the keys of those that are meant, else empty
 * @param resolution who decided; null where nobody did and the image's file stays
 */
public record Conflict(
    byte[] path,
    @Nullable String common,
    @Nullable String ours,
    @Nullable String theirs,
    Set<String> records,
    @Nullable Resolution resolution) {
  public Conflict {
    records = Set.copyOf(records);
  }

  /** What decides conflicts. */
  public enum Resolution {
    /** The image's files stay. */
    OURS,
    /** Those of the new base replace them. */
    THEIRS,
    /** A command merges each. */
    COMMAND
  }
}
