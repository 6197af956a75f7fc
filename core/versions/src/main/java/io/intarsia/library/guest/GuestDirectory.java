package io.intarsia.library.guest;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.PathWalk;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Reads configuration files below a directory. A file that is damaged or too large counts as
 * missing, so that the intact files of the version stay readable.
 *
 * @param path without a final slash
 */
record GuestDirectory(ChunkReader reader, FileSystemManifest fs, String path) {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_NAMES = 100;

  static GuestDirectory of(ChunkReader reader, Root root) {
    String directory = Objects.requireNonNullElse(root.directory(), "");
    return new GuestDirectory(reader, root.named().fileSystem(), directory);
  }

  boolean has(String name) throws IOException {
    return visit(name, _ -> {});
  }

  /** Empty if the file is missing. */
  byte[] bytes(String name) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    IoConsumer<DirectoryEntry> copy =
        file -> {
          if (file.type() == FileType.FILE && file.size() <= MAX_BYTES) {
            ContentBytes.copy(reader, file.content(), bytes);
          }
        };
    return visit(name, copy) ? bytes.toByteArray() : new byte[0];
  }

  String text(String name) throws IOException {
    return new String(bytes(name), StandardCharsets.UTF_8);
  }

  /** The paths of the first entries of a directory. */
  List<String> list(String name) throws IOException {
    List<String> paths = new ArrayList<>();
    visit(
        name,
        directory -> {
          if (directory.type() == FileType.DIRECTORY) {
            DirectoryCursor cursor =
                new DirectoryCursor(reader::readObject, directory.requireDirectory());
            DirectoryEntry each;
            while (paths.size() < MAX_NAMES && (each = cursor.next()) != null) {
              paths.add(name + "/" + new String(each.name(), StandardCharsets.UTF_8));
            }
          }
        });
    return paths;
  }

  private boolean visit(String name, IoConsumer<DirectoryEntry> action) throws IOException {
    try {
      TreePath found =
          PathWalk.findIn(
              reader::readObject, fs, (path + name).getBytes(StandardCharsets.UTF_8), true);
      if (found != null) {
        action.accept(found.entry());
      }
      return found != null;
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      return false;
    }
  }
}
