package io.intarsia.library.checkin.unchanged;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.checkin.plan.UnchangedFiles;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.view.LegacyGaps;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps an unchanged file system, together with the file systems nested in its files. */
record UnchangedFileSystem(ObjectSource objects) {

  /** Returns null if the file of a nested file system is not found. */
  @Nullable UnchangedFiles of(FileSystem fs, BaseLayout.Indexed indexed, FileSystemManifest known)
      throws IOException {
    List<UnchangedFiles.Nested> nested = new ArrayList<>();
    for (PlaceEntry.InFile entry : indexed.nested()) {
      Inode file = find(fs, entry.path());
      if (file == null || file.type() != FileType.FILE || file.size() != entry.length()) {
        return null;
      }
      nested.add(new UnchangedFiles.Nested(entry.path(), file, nested(fs, file, entry)));
    }
    long contents = indexed.contents() != null ? indexed.contents() : contents(known);
    return UnchangedFiles.all(
        Objects.requireNonNull(indexed.manifest()), contents, nested, indexed.problem());
  }

  private @Nullable UnchangedFiles nested(FileSystem fs, Inode file, PlaceEntry.InFile entry)
      throws IOException {
    Fingerprint manifest = entry.fileSystem();
    if (manifest == null || entry.problem() != null) {
      return null;
    }
    FileSystemManifest known = FileSystemManifest.get(objects, manifest);
    if (known.gaps() == null && !LegacyGaps.decode(known, null).isEmpty()) {
      return null;
    }
    try (ByteSource source = fs.open(file)) {
      FileSystemReader found = FileSystems.recognise(source).orElse(null);
      return found == null || !found.version().equals(known.reader())
          ? null
          : UnchangedFiles.all(manifest, contents(known), List.of(), null);
    }
  }

  private static @Nullable Inode find(FileSystem fs, byte[] path) throws IOException {
    Inode inode = fs.root();
    for (byte[] name : EntryNames.split(path)) {
      List<Long> found = new ArrayList<>();
      if (inode.type() == FileType.DIRECTORY) {
        fs.list(
            inode,
            (each, number) -> {
              if (Arrays.equals(each, name)) {
                found.add(number);
              }
            });
      }
      if (found.size() != 1) {
        return null;
      }
      inode = fs.inode(found.getFirst());
    }
    return inode;
  }

  /** Regular files, each counted once. */
  private long contents(FileSystemManifest files) throws IOException {
    long[] contents = {files.files()};
    HardLinks.read(objects, files.hardLinks(), paths -> contents[0] -= paths.size() - 1L);
    return contents[0];
  }
}
