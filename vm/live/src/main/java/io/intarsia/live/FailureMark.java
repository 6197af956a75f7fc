package io.intarsia.live;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.text.ControlCharacters;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The file that says why an edit has lost changes to a live image, which prevents its commit. */
record FailureMark(Path overlay) {
  private static final String NAME = "failed";

  private Path file() {
    return overlay.resolve(NAME);
  }

  /** Creates the empty file first, which may still succeed if the disk is full. */
  void write(String reason, LiveSeal seal) throws IOException {
    if (!Files.exists(file())) {
      DirectoryOwner.give(Files.createFile(file()));
      AtomicFile.write(file(), seal.seal(NAME, reason), true);
    }
  }

  void requireAbsent(String live, LiveSeal seal) throws IOException {
    if (Files.exists(file())) {
      String stored = new String(Files.readAllBytes(file()), StandardCharsets.UTF_8);
      String reason = Objects.requireNonNullElse(seal.open(NAME, stored), "");
      throw new LibraryException(
          "an edit of the live image '%s' has failed; discard it, or check its file systems in a VM or over NBD before you commit it%s"
              .formatted(
                  live,
                  reason.isEmpty()
                      ? ""
                      : ". The error was: " + ControlCharacters.replace(reason, _ -> " ")));
    }
  }

  void delete() throws IOException {
    if (Files.deleteIfExists(file())) {
      DirectoryBlobs.syncDirectory(overlay);
    }
  }
}
