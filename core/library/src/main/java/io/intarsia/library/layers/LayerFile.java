package io.intarsia.library.layers;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.AllowedBackingFiles;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.NeededAllowedBackingFiles;
import io.intarsia.formats.image.qcow2.Qcow2Image;
import io.intarsia.library.deploy.DeployedNote;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file in a backing chain, with the format recorded in its overlay, if any. */
record LayerFile(Path file, @Nullable String format) {
  private static final int MAX_LAYERS = 100;

  /** The kind of sidecar file that describes it. */
  DeployedNote.Kind kind() {
    return "raw".equals(format) ? DeployedNote.Kind.DISK : DeployedNote.Kind.LAYER;
  }

  /**
   * Follows a backing chain, applying the rules for backing files.
   *
   * @param allowed files that the images may refer to, or directories that contain them
   * @return the files, lowest first
   * @throws BackingNotAllowedException if an image refers to any other file; lists all such files
   */
  static List<LayerFile> chain(Path top, @Nullable String format, List<Path> allowed)
      throws IOException {
    Deque<LayerFile> files = new ArrayDeque<>();
    AllowedBackingFiles first = AllowedBackingFiles.of(top, allowed);
    try {
      follow(files, new LayerFile(top, format), first);
    } catch (BackingNotAllowedException e) {
      throw NeededAllowedBackingFiles.all(
          first, e, needed -> DiskImages.open(FileSource.open(top), format, needed));
    }
    return List.copyOf(files);
  }

  private static void follow(Deque<LayerFile> files, LayerFile top, BackingFiles allowed)
      throws IOException {
    LayerFile layer = top;
    BackingFiles below = allowed;
    ByteSource source = FileSource.open(top.file);
    while (true) {
      files.addFirst(layer);
      Qcow2Image.BackingName name;
      BackingFiles.Backing next = null;
      try (ByteSource open = source) {
        name = "raw".equals(layer.format) ? null : Qcow2Image.backing(open);
        next = name == null ? null : below.open(name.name());
      }
      if (name == null || next == null) {
        return;
      }
      source = next.source();
      if (!(source instanceof FileSource file) || files.size() == MAX_LAYERS) {
        source.close();
        throw new LibraryException(
            top.file + ": the backing chain is too long; the limit is " + MAX_LAYERS + " files");
      }
      layer = new LayerFile(file.path(), name.format());
      below = next.files();
    }
  }
}
