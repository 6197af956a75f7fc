package io.intarsia.library.history;

import org.jspecify.annotations.Nullable;

/**
 * A line of the log: something that a user changed.
 *
 * @param record number of the record that says so
 * @param time RFC 3339, or null if the record does not say it, as those of older releases
 * @param user or null for the same reason
 * @param action one word, such as {@code checkin}
 * @param image name of the image or live image, as it is called today
 * @param version number of the version, or null if the action concerns none
 * @param detail for people, such as the message of a check-in, or null
 */
public record LogEntry(
    long record,
    @Nullable String time,
    @Nullable String user,
    String action,
    String image,
    @Nullable Long version,
    @Nullable String detail) {}
