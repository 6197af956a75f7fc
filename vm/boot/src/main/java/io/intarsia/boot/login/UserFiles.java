package io.intarsia.boot.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveSeal;
import io.intarsia.live.VmMarker;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/**
 * The directory in which a user keeps the files of one VM across its boots. Unlike the store, only
 * that user can write to it.
 *
 * @param live the live image's directory in the store
 * @param seal for the files in {@code live}
 */
public record UserFiles(Path directory, Path live, LiveSeal seal) {
  private static final String LINK = "live-image";

  /** {@code root} has the directories of all of the user's VMs. */
  public static UserFiles of(Path root, LibraryServices library, String name) throws IOException {
    Path store = library.directory().toRealPath();
    String id = UUID.nameUUIDFromBytes(store.toString().getBytes(UTF_8)).toString();
    return new UserFiles(
        root.resolve(name + "-" + id.substring(0, 8)),
        VmMarker.directory(library, name).toAbsolutePath(),
        LiveSeal.of(library));
  }

  /** Creates the directory if necessary, and deletes those of discarded live images. */
  void create() throws IOException {
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.deleteIfExists(directory.resolve(LINK));
    Files.createSymbolicLink(directory.resolve(LINK), live);
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory.resolve(".."))) {
      for (Path other : all) {
        if (Files.isSymbolicLink(other.resolve(LINK)) && Files.notExists(other.resolve(LINK))) {
          FileTrees.delete(other);
        }
      }
    } catch (IOException e) {
      // Another process is deleting them.
    }
  }

  Path sshConfig() {
    return directory.resolve("ssh_config");
  }

  Path console() {
    return directory.resolve("console");
  }
}
