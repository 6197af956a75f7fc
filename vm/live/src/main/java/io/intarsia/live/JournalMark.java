package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.live.overlay.OverlayFiles;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.session.Journals.Position;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that says that a closed overlay's journal had all of its writes. Without it, the next
 * process journals the whole overlay again.
 */
record JournalMark(LiveDirectory directory, long id) {
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{16}) ([0-9]{1,18}) (.*)\n");

  private Path file() {
    return directory.of(id).resolve("journal");
  }

  /** Changes if an older release writes to the overlay, and leaves the mark in place. */
  private String stamp() throws IOException {
    OverlayFiles files = OverlayFiles.of(LiveDirectory.layers(directory.of(id)));
    return files.firstLayer() + " " + Objects.toString(files.lastWrite(), "-");
  }

  /** Null if it is missing, damaged or outdated. */
  @Nullable Position read() throws IOException {
    try {
      Matcher line = LINE.matcher(Files.readString(file(), StandardCharsets.ISO_8859_1));
      return line.matches() && line.group(3).equals(stamp())
          ? new Position(
              id, HexFormat.fromHexDigitsToLong(line.group(1)), Long.parseLong(line.group(2)))
          : null;
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Reads it and deletes it durably, before the overlay is opened. */
  @Nullable Position take() throws IOException {
    Position position = read();
    if (Files.deleteIfExists(file())) {
      DirectoryBlobs.syncDirectory(directory.of(id));
    }
    return position;
  }

  /** Best effort. Call after closing the overlay. */
  void write(Position position) {
    try {
      String line =
          HexFormat.of().toHexDigits(position.writer())
              + " "
              + position.number()
              + " "
              + stamp()
              + "\n";
      DirectoryOwner.give(Files.writeString(file(), line));
    } catch (IOException e) {
      DebugLog.ignored("cannot note that a journal is complete", e);
    }
  }
}
