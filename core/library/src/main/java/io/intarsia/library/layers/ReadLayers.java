package io.intarsia.library.layers;

import io.intarsia.bytes.file.FileState;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.deploy.DeployedNote;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores a backing chain, each layer as a version derived from its backing layer. Existing versions
 * are reused.
 */
public final class ReadLayers {
  private final Library library;
  private final CheckInRequest request;
  private final Progress progress;
  private final List<Layer> layers = new ArrayList<>();

  /**
   * The request is for the top image and has no stored backing version. Its name, message and drop
   * options do not apply to the lower layers.
   */
  public ReadLayers(Library library, CheckInRequest request, Progress progress) {
    this.library = library;
    this.request = request;
    this.progress = progress;
  }

  /** The stored version of a layer. */
  private record StoredLayer(ImageReference version, Fingerprint id) {
    static StoredLayer of(CheckInResult result) {
      return new StoredLayer(
          new ImageReference(result.image(), result.version()), Fingerprint.parse(result.id()));
    }
  }

  /** Stores the chain from the bottom up, and returns the result for the top image. */
  public CheckInResult read() throws IOException {
    Path top = Objects.requireNonNull(request.file(), "a backing chain must begin with a file");
    List<LayerFile> files = LayerFile.chain(top, request.format(), request.allowedBacking());
    StoredLayer parent = null;
    for (LayerFile each : files.subList(0, files.size() - 1)) {
      parent = lower(each, parent);
    }
    CheckInResult result =
        library.checkIn(parent == null ? request : request.withBacking(parent.version), progress);
    layers.add(layer(top, result, false));
    return result;
  }

  /** The files of the chain, the lowest first. */
  public List<Layer> layers() {
    return List.copyOf(layers);
  }

  private StoredLayer lower(LayerFile layer, @Nullable StoredLayer parent) throws IOException {
    FileState before = FileState.of(layer.file());
    StoredLayer noted = noted(layer, parent);
    if (noted != null) {
      return noted;
    }
    CheckInRequest lower =
        CheckInRequest.builder(name(layer.file()))
            .file(layer.file())
            .format(layer.format())
            .index(request.index())
            .allowedBacking(request.allowedBacking())
            .ignoreWriters(request.ignoreWriters())
            .skipManifest(request.skipManifest())
            .backing(parent == null ? null : parent.version)
            .reuse(true)
            .build();
    List<ImageSummary> images = library.list();
    CheckInResult result = library.checkIn(lower, progress);
    StoredLayer stored = StoredLayer.of(result);
    boolean wasThere = versions(images, result.image()) == versions(library.list(), result.image());
    layers.add(layer(layer.file(), result, wasThere));
    if (FileState.of(layer.file()).equals(before)) {
      note(layer, stored, parent);
    }
    return stored;
  }

  private static int versions(List<ImageSummary> images, String name) {
    return images.stream()
        .filter(image -> image.name().equals(name))
        .mapToInt(ImageSummary::versions)
        .sum();
  }

  /** The version in the layer's sidecar file, if that is valid and the version exists. */
  private @Nullable StoredLayer noted(LayerFile layer, @Nullable StoredLayer parent)
      throws IOException {
    DeployedNote note = DeployedNote.read(layer.file(), layer.kind());
    if (note == null || !note.isLayer(note.manifest(), parent == null ? null : parent.id)) {
      return null;
    }
    try {
      ImageReference version = ImageReference.parse(note.version());
      VersionDetails details = library.show(version);
      if (!details.summary().id().equals(note.manifest().toHex())) {
        return null;
      }
      layers.add(
          new Layer(layer.file(), note.version(), true, details.summary().virtualBytes(), 0));
      return new StoredLayer(version, note.manifest());
    } catch (NoSuchVersionException e) {
      return null;
    }
  }

  /**
   * Writes a sidecar file, so that the next overlay on this file can be stored without reading it.
   * Failures are ignored.
   */
  private static void note(LayerFile layer, StoredLayer stored, @Nullable StoredLayer parent) {
    Fingerprint backingId = parent == null ? null : parent.id;
    String version = stored.version.toString();
    try {
      DeployedNote.of(layer.kind(), layer.file(), version, stored.id, 0, backingId)
          .write(layer.file());
    } catch (IOException e) {
      // The directory may not be writable; the file is read again next time.
    }
  }

  private static Layer layer(Path file, CheckInResult result, boolean wasThere) {
    return new Layer(
        file,
        result.image() + "@" + result.version(),
        wasThere,
        result.virtualBytes(),
        result.newBytes());
  }

  /** The name of an image for a file: {@code debian} for {@code debian@2.qcow2}. */
  private static String name(Path file) throws LibraryException {
    String name = String.valueOf(file.getFileName());
    int dot = name.lastIndexOf('.');
    name = dot > 0 ? name.substring(0, dot) : name;
    int at = name.lastIndexOf('@');
    name = at > 0 ? name.substring(0, at) : name;
    name = name.replaceAll("[^A-Za-z0-9._-]", "-");
    ImageReference.checkName(name);
    return name;
  }
}
