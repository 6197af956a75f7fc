package io.intarsia.library.spare;

import io.intarsia.store.StoreFile;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@link StoreFile#CLOUD_POSITION}.
 *
 * <p>Release 0.7.0 changes OpenStack images without their spare copies. It understands only a plain
 * number here, and replaces anything else before its first change, which clears the flag.
 *
 * @param record a log record up to which all have been applied
 * @param hasCurrentCopies whether the spare copies of the images and states can be trusted
 */
public record CloudPosition(long record, boolean hasCurrentCopies) {
  public static final String FILE = StoreFile.CLOUD_POSITION.names().getFirst();

  private static final String BEFORE = "{\"record\":";
  private static final String AFTER = ",\"currentCopies\":true}";

  /** Returns null if the text is missing or invalid. */
  public static @Nullable CloudPosition decode(@Nullable String text) {
    String number = text == null ? "" : text.replace(BEFORE, "").replace(AFTER, "");
    return number.matches("\\d{1,18}")
        ? new CloudPosition(Long.parseLong(number), !number.equals(text))
        : null;
  }

  public String encode() {
    return hasCurrentCopies ? BEFORE + record + AFTER : Long.toString(record);
  }

  /** Whether {@link #hasCurrentCopies} applies to a file. */
  static boolean covers(String file) {
    return StoreFile.CLOUD_IMAGE.matches(file) || StoreFile.CLOUD_STATE.matches(file);
  }
}
