package io.intarsia.maintain.edit;

import io.intarsia.library.checkin.CheckInResult;
import org.jspecify.annotations.Nullable;

/**
 * What became of one of many images.
 *
 * @param result the new version; null if there is none
 * @param problem why the image stays as it is; null if the command succeeded
 */
public record EditOutcome(String image, @Nullable CheckInResult result, @Nullable String problem) {}
