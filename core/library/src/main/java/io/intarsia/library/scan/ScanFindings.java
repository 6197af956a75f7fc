package io.intarsia.library.scan;

import java.time.Instant;
import java.util.List;

/**
 * What the latest scan of an image's default version has found.
 *
 * @param version that was scanned; another one may be the default since then
 * @param scanner the program that looked at the files; empty where advisories were compared
 * @param key names these findings. It changes when a scan finds something that the one before did
 *     not
 * @param time of the scan
 * @param examples the first findings, for people
 * @param isAccepted whether a user has said that they need no work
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
    boolean isAccepted) {}
