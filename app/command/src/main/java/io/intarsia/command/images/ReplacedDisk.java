package io.intarsia.command.images;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.file.FileState;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Decides whether a file or device that {@code checkout} would replace holds the only copy. */
record ReplacedDisk(Library library, String image, Path file) {
  private static final int PIECE_BYTES = 1 << 20;

  /** A device has no holes, so a new one is recognized by its start, as {@code mkfs} does. */
  private static final int BLANK_PIECES = 64;

  /** Older versions are not compared, so that the question comes soon. */
  private static final int MAX_VERSIONS = 30;

  /** False if the file is missing or blank, or equals a disk of a recent version of the image. */
  boolean mayBeOnlyCopy() throws IOException {
    if (!Files.isRegularFile(file) && !(Files.exists(file) && FileState.isBlockDevice(file))) {
      return false;
    }
    try (ByteSource bytes = FileSource.open(file)) {
      return !isBlank(bytes) && !isStored(bytes);
    } catch (IOException e) {
      DebugLog.event("the file to replace could not be compared: {}", e);
      return true;
    }
  }

  private static boolean isBlank(ByteSource bytes) throws IOException {
    long offset = bytes.size() == 0 ? 0 : bytes.nextData(0);
    for (int i = 0; i < BLANK_PIECES && offset < bytes.size(); i++) {
      byte[] piece = piece(bytes, offset, bytes.size());
      if (!Zeros.isZero(piece, 0, piece.length)) {
        return false;
      }
      offset += piece.length;
      offset = offset < bytes.size() ? bytes.nextData(offset) : offset;
    }
    return true;
  }

  private boolean isStored(ByteSource bytes) throws IOException {
    try (DiskImage existing = DiskImages.open(bytes, null, BackingFiles.none(file.toString()))) {
      if (!existing.leftOut().isEmpty()) {
        return false; // such as internal snapshots
      }
      List<VersionSummary> versions = library.versions(image).reversed();
      for (VersionSummary version : versions.subList(0, Math.min(MAX_VERSIONS, versions.size()))) {
        int disks = library.show(version.reference()).disks().size();
        for (int number = 0; number < disks; number++) {
          try (ByteSource stored = library.openDisk(version.reference(), number)) {
            if (holds(existing.disk(), stored)) {
              return true;
            }
          }
        }
      }
      return false;
    }
  }

  /** A device may be larger than the disk that was written to it. */
  private boolean holds(ByteSource existing, ByteSource stored) throws IOException {
    long size = stored.size();
    if (existing.size() < size || (existing.size() > size && Files.isRegularFile(file))) {
      return false;
    }
    for (long offset = 0; offset < size; offset += PIECE_BYTES) {
      offset = Math.min(existing.nextData(offset), stored.nextData(offset));
      if (offset < size
          && !Arrays.equals(piece(existing, offset, size), piece(stored, offset, size))) {
        return false;
      }
    }
    return true;
  }

  private static byte[] piece(ByteSource bytes, long offset, long end) throws IOException {
    return bytes.read(offset, (int) Math.min(PIECE_BYTES, end - offset));
  }
}
