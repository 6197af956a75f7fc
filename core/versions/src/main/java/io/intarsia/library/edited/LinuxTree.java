package io.intarsia.library.edited;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a system with dpkg or rpm, by paths with one character per byte.
 *
 * @param database the file that lists its packages
 */
record LinuxTree(VersionTree tree, DirectoryEntry database) {
  private static final int MAX_TEXT_BYTES = 1 << 20;
  private static final ImageReference ANY = new ImageReference("version", null);
  private static final List<String> DATABASES =
      Stream.concat(
              Stream.of("/var/lib/dpkg/status"),
              Stream.of("/var/lib/rpm/", "/usr/lib/sysimage/rpm/")
                  .flatMap(directory ->
                      Stream.of("rpmdb.sqlite", "Packages.db", "Packages").map(directory::concat)))
          .toList();

  /** Null if the version has no such system. */
  static @Nullable LinuxTree open(Workspace workspace, Fingerprint manifest) throws IOException {
    StoredImage image = StoredImage.of(workspace.objects(), manifest);
    VersionTree tree = new VersionTree(workspace.store().reader(), ANY.name(), manifest, image);
    if (tree.fileSystems().root() != null) {
      for (String path : DATABASES) {
        MountedPath found = find(tree, path);
        if (found != null && found.entry().size() > 0) {
          return new LinuxTree(tree, found.entry());
        }
      }
    }
    return null;
  }

  boolean hasSamePackages(LinuxTree other) {
    return database.content().equals(other.database.content());
  }

  @Nullable MountedPath find(String path) throws IOException {
    return find(tree, path);
  }

  private static @Nullable MountedPath find(VersionTree tree, String path) throws IOException {
    return tree.find(new PathReference(ANY, null, path.getBytes(ISO_8859_1)), true);
  }

  /** No entries for anything but a directory. */
  DirectoryCursor list(@Nullable MountedPath directory) throws IOException {
    return new DirectoryCursor(
        tree.reader()::readObject, directory == null ? null : directory.entry().directory());
  }

  /** Null for anything but a small text file. */
  @Nullable String text(DirectoryEntry file) throws IOException {
    if (file.type() != FileType.FILE
        || file.size() > MAX_TEXT_BYTES
        || file.content().kind() == ContentId.Kind.UNKNOWN) {
      return null;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ContentBytes.copy(tree.reader(), file.content(), bytes);
    String text = bytes.toString(ISO_8859_1);
    return text.indexOf(0) < 0 ? text : null;
  }
}
