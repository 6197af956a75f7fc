package io.intarsia.command;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The context that a server supplies to commands in place of --store and standard streams.
 *
 * @param library the library to work on; not closed
 * @param image the input of {@code checkin -}, or null
 * @param progress receives progress reports; may be null
 */
public record ServerContext(
    LibraryServices library, @Nullable GivenImage image, @Nullable Progress progress) {

  CheckInResult checkIn(CheckInRequest request, Progress listener) throws IOException {
    return image == null
        ? library.checkIn(request, listener)
        : library.checkIn(image, request.withoutPaths(), listener);
  }
}
