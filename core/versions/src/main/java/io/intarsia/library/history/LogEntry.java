package io.intarsia.library.history;

import org.jspecify.annotations.Nullable;

/// An entry in the change log.
///
/// @param record position in the log
/// @param time null if not recorded
/// @param user null if not recorded
/// @param action `checkin`, `reindex`, `remove`, `undelete`, `purge`, `protect`, `unprotect`,
///   `rename`, `default`, `lock`, `unlock`, `access`, `describe`, `label` or `options`; for live
///   images, `clone`, `commit`, `takeover` or `discard`
/// @param image the image's current name; for a live image, its name at the time
/// @param detail human-readable
public record LogEntry(
    long record,
    @Nullable String time,
    @Nullable String user,
    String action,
    String image,
    @Nullable Long version,
    @Nullable String detail) {}
