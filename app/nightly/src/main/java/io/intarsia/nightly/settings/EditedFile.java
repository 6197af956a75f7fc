package io.intarsia.nightly.settings;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** A text file that is replaced atomically. It keeps its owner and mode, and links to it remain. */
public final class EditedFile {
  public static final String PRIVATE = "rw-------";

  private final Path file;
  private final String text;

  /** Reads a file. A missing one is empty. */
  public EditedFile(Path path) throws IOException {
    SettingsText.read(path); // limits the size, and explains errors
    this.file =
        Files.exists(path, LinkOption.NOFOLLOW_LINKS) ? path.toRealPath() : path.toAbsolutePath();
    this.text = read();
  }

  private String read() throws IOException {
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (CharacterCodingException e) {
      throw new LibraryException("cannot edit " + file + "; save it as UTF-8 first", e);
    }
  }

  public String text() {
    return text;
  }

  /** Creates the file's directory, and checks that the file can be replaced. */
  public void requireWritable() throws IOException {
    if (!Files.isWritable(Files.createDirectories(directory()))) {
      throw new LibraryException("cannot write to " + directory() + "; run the command as root");
    }
    if (!read().equals(text)) {
      throw new LibraryException(file + " has just been changed by someone else; try again");
    }
  }

  private Path directory() {
    return Objects.requireNonNull(file.getParent());
  }

  /**
   * @param mode for a new file, such as {@link #PRIVATE}
   */
  public void save(String newText, String mode) throws IOException {
    requireWritable();
    AtomicFile.replace(
        file,
        draft -> {
          Files.writeString(draft, newText, StandardOpenOption.SYNC);
          if (Files.exists(file)) {
            for (String name : new String[] {"unix:uid", "unix:gid", "unix:permissions"}) {
              Files.setAttribute(draft, name, Files.getAttribute(file, name));
            }
          } else {
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(mode));
          }
        });
    DirectoryBlobs.syncDirectory(directory());
  }
}
