package io.intarsia.live.overlay;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.file.SparseFile;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The directory of an overlay, with one atomically created and deleted directory per layer. */
final class LayerDirectory {
  private static final String UNFINISHED = ".new";
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  private final Path path;
  private final LayerKeys keys;

  LayerDirectory(Path path, LayerKeys keys) {
    this.path = path;
    this.keys = keys;
  }

  LayerKeys keys() {
    return keys;
  }

  /** Durably creates an empty layer. */
  void create(int number, long size, int epoch) throws IOException {
    Path unfinished = path.resolve(number + UNFINISHED);
    FileTrees.delete(unfinished);
    try {
      Files.createDirectory(unfinished);
      Layer.create(unfinished, LayerHeader.of(size, keys, epoch));
      DirectoryOwner.give(unfinished);
      DirectoryBlobs.syncDirectory(unfinished);
      Files.move(unfinished, path(number), StandardCopyOption.ATOMIC_MOVE);
      DirectoryBlobs.syncDirectory(path);
    } catch (IOException e) {
      FileTrees.delete(unfinished);
      throw e;
    }
  }

  Layer open(int number) throws IOException {
    if (!Files.isDirectory(path(number))) {
      throw new NoSuchFileException(
          path(number).toString(),
          null,
          "this part of a live image is missing"
              + (OverlayFiles.of(path).firstLayer() > number
                  ? "; if the store has lost the commit that replaced it, run 'intarsia repair' on this host"
                  : ""));
    }
    return Layer.open(path(number), number, keys);
  }

  /** Opens and recovers the layers from {@code first} on, oldest first, and deletes leftovers. */
  List<Layer> openFrom(int first, boolean keepsCommitted) throws IOException {
    List<Integer> numbers = numbers();
    List<Layer> layers = open(first, numbers.stream().reduce(first, Math::max) + 1);
    try {
      // Only now: if the first layer is missing, the commit was not made from these layers.
      for (int number : numbers) {
        if (number < first && !keepsCommitted) {
          delete(number);
        }
      }
      for (Layer layer : layers) {
        layer.recover();
      }
      return layers;
    } catch (IOException e) {
      layers.forEach(Layer::close);
      throw e;
    }
  }

  /** Opens the layers {@code [first, end)}, the oldest first. */
  List<Layer> open(int first, int end) throws IOException {
    List<Layer> layers = new ArrayList<>();
    try {
      for (int number = first; number < end; number++) {
        layers.add(open(number));
        if (layers.getLast().size() != layers.getFirst().size()) {
          throw new IOException(
              path(number) + " is damaged: its size differs from the live image's size");
        }
      }
      return layers;
    } catch (IOException e) {
      layers.forEach(Layer::close);
      throw e;
    }
  }

  private List<Integer> numbers() throws IOException {
    try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(path, "*" + UNFINISHED)) {
      for (Path layer : unfinished) {
        FileTrees.delete(layer);
      }
    }
    return numbers(path);
  }

  static List<Integer> numbers(Path directory) throws IOException {
    List<Integer> numbers = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (NUMBER.matcher(name).matches()) {
          numbers.add(Integer.valueOf(name));
        }
      }
    }
    return numbers;
  }

  boolean isSingle(int number) throws IOException {
    return numbers().stream().filter(each -> each >= number).toList().equals(List.of(number));
  }

  /** Grows the only layer to a larger disk size. */
  void extend(int number, long size) throws IOException {
    Layer.extend(path(number), LayerHeader.read(path(number)).withSize(size));
  }

  /** Bytes that the blocks of all layers take on the host. */
  static long usedBytes(Path directory) throws IOException {
    long bytes = 0;
    for (int number : numbers(directory)) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(directory.resolve(Integer.toString(number)), "data-*")) {
        for (Path file : files) {
          bytes += SparseFile.usedBytes(file);
        }
      } catch (NoSuchFileException e) {
        // a commit has just dropped the layer
      }
    }
    return bytes;
  }

  /** Deletes a layer, in any state. If a commit still has it open, {@link #openFrom} finishes. */
  void delete(int number) throws IOException {
    FileTrees.deleteUnlessOpen(path(number));
  }

  private Path path(int number) {
    return path.resolve(Integer.toString(number));
  }
}
