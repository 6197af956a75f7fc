package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.BackingFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An image of which the caller has the bytes: on another machine, or of another user. No path is
 * opened for it.
 *
 * @param stream all of it, in order; null where it is a file
 * @param file the image file, closed by the check-in; null where it is a stream
 * @param backing opens what the file names
 * @param unchanged asked before the version is made
 */
public record GivenImage(
    @Nullable InputStream stream,
    @Nullable ByteSource file,
    BackingFiles backing,
    Check unchanged) {

  /** Looks whether the files are as they were when they were opened. */
  @FunctionalInterface
  public interface Check {
    /**
     * Returns if they are.
     *
     * @throws io.intarsia.library.error.LibraryException if somebody changed them
     */
    void run() throws IOException;
  }

  /** An image that comes in order, such as an upload. */
  public static GivenImage ofStream(InputStream stream) {
    return new GivenImage(stream, null, BackingFiles.none("the image"), () -> {});
  }

  /**
   * What a request names on this machine, opened for a library elsewhere.
   *
   * @throws io.intarsia.library.error.LibraryException when it cannot be read, is empty, or another
   *     program has it open for writing
   */
  public static GivenImage of(CheckInRequest request) throws IOException {
    Path path = request.file();
    if (path == null) {
      return ofStream(System.in);
    }
    SourceFile opened = SourceFile.open(path, request.ignoreWriters());
    return new GivenImage(
        null, opened.source(), CheckIn.backing(request), opened::requireUnchanged);
  }
}
