package io.intarsia.library.layers;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.qcow2.Qcow2Image;
import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.Library;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.checkout.Qcow2Options;
import io.intarsia.library.deploy.DeployedNote;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes a version and its ancestors as a qcow2 backing chain of files named {@code NAME@V.qcow2}.
 * An existing file is never changed. It is reused with the backing files that it has, even if their
 * versions are no longer stored.
 *
 * <p>The directory is created if missing.
 */
public record WriteLayers(
    Library library, Path directory, Qcow2StreamWriter.Compression compression, Progress progress) {
  /** Programs that read a chain open all of its files. */
  private static final int MAX_LAYERS = 64;

  private static final Pattern FILE_NAME = Pattern.compile("([^/]+@[0-9]+)\\.qcow2");

  /** A layer and the ID of its version. */
  private record Link(Layer layer, Fingerprint id) {}

  /**
   * Extends the chain of the nearest version that has a file. Removed and unreadable versions are
   * not written. If the chain would have more than 64 layers, a new one begins with a complete
   * image.
   *
   * @return the whole chain, oldest version first
   * @throws LibraryException if a version has several disks, or an existing file has different
   *     content or has lost its backing file
   */
  public List<Layer> write(ImageReference image) throws IOException {
    List<String> versions = versions(image);
    Files.createDirectories(directory);
    return provide(versions, 1).stream().map(Link::layer).toList();
  }

  /** The version and its stored ancestors, newest first. */
  private List<String> versions(ImageReference image) throws IOException {
    VersionSummary requested = library.show(image).summary();
    List<String> versions = new ArrayList<>(List.of(requested.image() + "@" + requested.version()));
    for (Ancestor below : library.ancestors(image)) {
      if (!below.removed()) {
        versions.add(below.toString());
      }
    }
    return versions;
  }

  /**
   * Returns the chain of the first version, and writes its missing files.
   *
   * @param depth the position of that version's layer, which is 1 at the top
   */
  private List<Link> provide(List<String> versions, int depth) throws IOException {
    String name = versions.getFirst();
    VersionSummary version = singleDisk(name);
    Fingerprint id = Fingerprint.parse(version.id());
    List<String> older = versions.subList(1, versions.size());
    if (Files.exists(file(name))) {
      return reuse(name, id, older, 1);
    }
    List<Link> chain = new ArrayList<>();
    if (!older.isEmpty() && depth < MAX_LAYERS) {
      List<Link> lower = provide(older, depth + 1);
      if (lower.size() + depth <= MAX_LAYERS) {
        chain.addAll(lower);
      }
    }
    long bytes = checkOut(name, id, chain.isEmpty() ? null : chain.getLast());
    chain.add(new Link(new Layer(file(name), name, false, version.virtualBytes(), bytes), id));
    return chain;
  }

  /** Returns the chain of an existing file, after checking each layer against its sidecar. */
  private List<Link> reuse(String name, Fingerprint id, List<String> older, int depth)
      throws IOException {
    Path file = file(name);
    DeployedNote note = DeployedNote.readOfSameTime(file, DeployedNote.Kind.LAYER);
    if (note == null || !note.isLayer(id, note.below()) || depth > MAX_LAYERS) {
      throw unrecognized(name);
    }
    Qcow2Image.BackingName backing;
    long virtualBytes;
    try (ByteSource source = FileSource.open(file)) {
      backing = Qcow2Image.backing(source);
      virtualBytes = Qcow2Image.virtualBytes(source);
    }
    List<Link> chain = new ArrayList<>();
    if (backing != null) {
      Matcher lower = FILE_NAME.matcher(backing.name());
      Fingerprint lowerId = note.below();
      if (lowerId == null || !lower.matches()) {
        throw unrecognized(name);
      }
      chain.addAll(
          Files.exists(file(lower.group(1)))
              ? reuse(lower.group(1), lowerId, older, depth + 1)
              : rewrite(lower.group(1), lowerId, older, depth + 1, file));
    }
    chain.add(new Link(new Layer(file, name, true, virtualBytes, 0), id));
    return chain;
  }

  /** Writes the missing backing file of {@code upper}. */
  private List<Link> rewrite(String name, Fingerprint id, List<String> older, int depth, Path upper)
      throws IOException {
    int index = older.indexOf(name);
    if (index < 0 || !singleDisk(name).id().equals(id.toHex())) {
      throw new LibraryException(
          "the backing file of '%s' is missing, and its version %s is no longer available; restore '%s', remove the layers above it, or specify another directory"
              .formatted(upper, name, file(name)));
    }
    return provide(older.subList(index, older.size()), depth);
  }

  private LibraryException unrecognized(String name) {
    return new LibraryException(
        "'%s' already exists and is not recognized as the layer for %s; specify another directory, or remove the file if no VM uses it"
            .formatted(file(name), name));
  }

  private Path file(String version) {
    return directory.resolve(version + ".qcow2");
  }

  private VersionSummary singleDisk(String name) throws IOException {
    VersionDetails version = library.show(ImageReference.parse(name));
    if (version.disks().size() != 1) {
      throw new LibraryException(
          "%s has %s disks, but --layers requires a version with a single disk"
              .formatted(name, version.disks().size()));
    }
    return version.summary();
  }

  /** Writes a layer and its sidecar, and returns the number of bytes written. */
  private long checkOut(String name, Fingerprint id, @Nullable Link below) throws IOException {
    Path file = file(name);
    Qcow2Options options =
        new Qcow2Options(
            compression,
            below == null ? null : ImageReference.parse(below.layer.version()),
            below == null
                ? null
                : new Qcow2StreamWriter.Backing(
                    String.valueOf(below.layer.file().getFileName()), "qcow2"),
            true);
    CheckOutResult result =
        library.checkOut(
            CheckOutRequest.builder(ImageReference.parse(name))
                .file(file)
                .format("qcow2")
                .verify(true)
                .qcow2(options)
                .build(),
            OutputStream.nullOutputStream(),
            progress);
    DeployedNote.of(DeployedNote.Kind.LAYER, file, name, id, 0, below == null ? null : below.id)
        .write(file);
    return result.writtenBytes();
  }
}
