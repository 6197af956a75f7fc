package io.intarsia.command;

import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What commands of a server work with: standard input and the terminal are elsewhere.
 *
 * @param library that all commands work on; stays open
 * @param image what {@code checkin -} reads, or null
 * @param progress hears of long operations, or null for nobody
 */
public record Given(Library library, @Nullable GivenImage image, @Nullable Progress progress) {

  CheckInResult checkIn(CheckInRequest request, Progress told) throws IOException {
    return image == null
        ? library.checkIn(request, told)
        : library.checkIn(image, request.withoutPaths(), told);
  }
}
