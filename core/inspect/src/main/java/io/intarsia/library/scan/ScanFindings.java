package io.intarsia.library.scan;

import java.time.Instant;
import java.util.List;

/**
 * The findings of the latest scan of an image's default version.
 *
 * @param version the scanned version, which may no longer be the default
 * @param scanner the scanner program; empty for a comparison with advisories
 * @param key identifies these findings, and changes when a scan finds something new
 * @param time the time of the scan
 * @param examples the first few findings, for display
 * @param isAccepted whether a user has acknowledged them
 */
public record ScanFindings(
    String image,
    int version,
    boolean isDefault,
    String scanner,
    String key,
    Instant time,
    int count,
    List<String> examples,
    boolean isAccepted) {
  /** The scanner under which {@code scan} and {@code patch} report what they could not check. */
  public static final String FEED_CHECK = "feed-check";

  /** The next step after a stale or missing feed. */
  public static final String FEED_REMEDY =
      "see \"Stale and missing feeds\" in docs/guides/upgrading.md";
}
