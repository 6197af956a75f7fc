package io.intarsia.maintain.edit;

import io.intarsia.library.checkin.CheckInResult;
import org.jspecify.annotations.Nullable;

/** The outcome for one image: its new version, if any, or why the command failed. */
public record EditOutcome(String image, @Nullable CheckInResult result, @Nullable String problem) {}
