package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file that says that only edits have written to a live image, with the trust of their inputs.
 * Changing it requires the live image's lock.
 */
record EditMark(Path overlay) {
  private static final String NAME = "edited";

  private Path file() {
    return overlay.resolve(NAME);
  }

  /** Null if a guest may have written. */
  @Nullable VersionTrust read(LiveSeal seal) throws IOException {
    try {
      String text = seal.open(NAME, Files.readString(file()));
      String[] lines = text == null ? new String[0] : text.split("\n", -1);
      return lines.length == 3
          ? new VersionTrust(VersionTrust.Source.valueOf(lines[0]), lines[1])
          : null;
    } catch (NoSuchFileException e) {
      return null;
    } catch (CharacterCodingException | IllegalArgumentException e) {
      DebugLog.ignored("the mark of an edited live image is damaged", e);
      return null;
    }
  }

  /** Not synced, because its loss only lowers the trust. */
  void write(VersionTrust trust, LiveSeal seal) throws IOException {
    AtomicFile.write(file(), seal.seal(NAME, trust.source() + "\n" + trust.user() + "\n"), false);
  }

  void delete() throws IOException {
    if (Files.deleteIfExists(file())) {
      DirectoryBlobs.syncDirectory(overlay);
    }
  }
}
