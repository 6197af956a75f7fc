package io.intarsia.maintain.mount;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A file in a mounted system that is replaced atomically. */
public final class ReplacedFile {
  private static final String TEMPORARY_NAME = ".intarsia-new";

  private final Path file;

  private ReplacedFile(Path file) {
    this.file = file;
  }

  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  static ReplacedFile of(Path root, byte[] path) throws IOException {
    String name;
    try {
      name = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(path)).toString();
    } catch (CharacterCodingException e) {
      throw new LibraryException("cannot replace the file: its name is not valid UTF-8", e);
    }
    int slash = name.lastIndexOf('/');
    Path directory = GuestPath.directory(root, name.substring(0, slash));
    if (directory == null) {
      throw new LibraryException(
          name.substring(0, slash)
              + " is not a directory in the image; if it is a symbolic link, specify its target,"
              + " such as /usr/bin for /bin");
    }
    Path file = directory.resolve(name.substring(slash + 1));
    if (file.equals(directory)
        || (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
            && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
      throw new LibraryException(name + " is not a regular file");
    }
    return new ReplacedFile(file);
  }

  /** Keeps the owner, mode and attributes of the old file, but not its times. */
  void write(Content content) throws IOException {
    AtomicFile.replace(file, file.resolveSibling(TEMPORARY_NAME), next -> write(content, next));
  }

  private void write(Content content, Path temporary) throws IOException {
    Files.deleteIfExists(temporary);
    try (FileChannel channel =
            FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        OutputStream out = Channels.newOutputStream(channel)) {
      content.writeTo(out);
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        HostProgram.run(
            List.of(
                "cp",
                "--attributes-only",
                "--preserve=mode,ownership,xattr",
                "--",
                file.toString(),
                temporary.toString()));
      } else {
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rw-r--r--"));
      }
      channel.force(true);
    }
  }
}
