package io.intarsia.maintain.system;

import static io.intarsia.maintain.agent.SystemCallException.EOPNOTSUPP;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.Reply;
import io.intarsia.maintain.agent.SystemCallException;
import java.io.IOException;
import java.io.OutputStream;

/** Atomically creates or replaces a regular file in an opened system. */
public final class ReplacedFile {
  public static final String TEMPORARY_NAME = "/.intarsia-new";

  private static final int MAX_ATTRIBUTE_BYTES = 64 << 10;

  private ReplacedFile() {}

  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Keeps the owner, mode and attributes of the old file, but not its times. */
  public static void write(ImageFiles files, String path, Content content) throws IOException {
    String directory = ImageFiles.parent(path);
    if (files.targetType(directory + "/") != FileStatus.DIRECTORY) {
      throw new LibraryException(RawText.decode(directory) + " is not a directory in the image");
    }
    FileStatus old = files.status(path);
    if (old != null && !old.isFile()) {
      throw new LibraryException(RawText.decode(path) + " is not a regular file");
    }
    String temporary = directory + TEMPORARY_NAME;
    files.delete(temporary);
    try {
      try (ImageFile file =
          files.open(temporary, ImageFile.WRITE | ImageFile.CREATE | ImageFile.EXCLUSIVE, 0644)) {
        try (OutputStream out = file.output()) {
          content.writeTo(out);
        }
        if (old != null) {
          copyAttributes(files, path, old, file);
        }
        file.call(Call.FSYNC);
      }
      files.rename(temporary, path);
    } catch (SystemCallException e) {
      throw e.about(path);
    } finally {
      files.delete(temporary);
    }
  }

  /** The owner comes first, because changing it clears setuid bits and capabilities. */
  private static void copyAttributes(ImageFiles files, String path, FileStatus old, ImageFile file)
      throws IOException {
    file.call(Call.CHOWN, old.uid(), old.gid());
    file.call(Call.CHMOD, old.permissions());
    try {
      for (Reply names = files.call(Call.LISTXATTR, path); names.hasMore(); ) {
        String name = names.path();
        byte[] value = files.call(Call.GETXATTR, path, name).bytes(MAX_ATTRIBUTE_BYTES);
        file.call(Call.SETXATTR, name, value, 0);
      }
    } catch (SystemCallException e) {
      if (!e.is(EOPNOTSUPP)) {
        throw e;
      }
    }
  }
}
