package io.intarsia.library.deploy;

import io.intarsia.bytes.file.FileState;
import io.intarsia.library.checkout.NewFile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sidecar file that records which stored disk an image file contains; see {@code
 * docs/internals/formats/deployed.md}. It is trusted as long as the file's size, inode, mtime and
 * ctime match.
 *
 * @param kind the kind of file
 * @param version {@code NAME@V}, for display
 * @param manifest the version's image manifest
 * @param disk the disk number
 * @param below the manifest of a layer's backing version; null for the lowest layer and for raw
 *     disks
 */
public record DeployedNote(
    Kind kind,
    String version,
    Fingerprint manifest,
    int disk,
    @Nullable Fingerprint below,
    long size,
    long inode,
    long mtimeNanos,
    long ctimeNanos) {
  static final String SUFFIX = ".intarsia";

  private static final int MAX_BYTES = 4096;

  public enum Kind {
    /** The bytes of the disk. */
    DISK("intarsia deployed disk 1"),
    /** A qcow2 image, possibly with a backing file. */
    LAYER("intarsia layer 1");

    private final String firstLine;

    Kind(String firstLine) {
      this.firstLine = firstLine;
    }
  }

  /** Describes a file as it is now; {@code below} is the version that a layer is backed by. */
  public static DeployedNote of(
      Kind kind,
      Path file,
      String version,
      Fingerprint manifest,
      int disk,
      @Nullable Fingerprint below)
      throws IOException {
    FileState state = FileState.of(file);
    return new DeployedNote(
        kind,
        version,
        manifest,
        disk,
        below,
        state.size(),
        state.inode(),
        state.mtimeNanos(),
        state.ctimeNanos());
  }

  static Path beside(Path file) {
    return file.resolveSibling(file.getFileName() + SUFFIX);
  }

  /** The sidecar of a file; null if it is missing or no longer valid. */
  public static @Nullable DeployedNote read(Path file, Kind kind) throws IOException {
    DeployedNote note = readOfSameTime(file, kind);
    return note != null && note.matches(FileState.of(file)) ? note : null;
  }

  /**
   * Like {@link #read}, but also accepts a note if the file's owner, mode or links have changed, or
   * if an older release wrote it. The result is wrong if the file was modified and its mtime
   * restored.
   */
  public static @Nullable DeployedNote readOfSameTime(Path file, Kind kind) throws IOException {
    Path path = beside(file);
    if (!Files.isRegularFile(path) || !Files.isReadable(path) || !Files.isRegularFile(file)) {
      return null;
    }
    try (InputStream in = Files.newInputStream(path)) {
      DeployedNote note = parse(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8), kind);
      return note != null && note.hasSameTime(FileState.of(file)) ? note : null;
    }
  }

  boolean matches(FileState file) {
    return hasSameTime(file) && ctimeNanos == file.ctimeNanos();
  }

  private boolean hasSameTime(FileState file) {
    return size == file.size() && inode == file.inode() && mtimeNanos == file.mtimeNanos();
  }

  /** Whether the file holds this version's only disk, on the given backing version or none. */
  public boolean isLayer(Fingerprint version, @Nullable Fingerprint on) {
    return disk == 0 && manifest.equals(version) && Objects.equals(below, on);
  }

  private static @Nullable DeployedNote parse(String text, Kind kind) {
    Map<String, String> values = new HashMap<>();
    String[] lines = text.split("\n", -1);
    if (!lines[0].equals(kind.firstLine)) {
      return null;
    }
    for (String line : lines) {
      int space = line.indexOf(' ');
      if (space > 0) {
        values.put(line.substring(0, space), line.substring(space + 1));
      }
    }
    String below = values.get("below");
    try {
      return new DeployedNote(
          kind,
          ImageReference.parse(values.getOrDefault("version", "")).toString(),
          Fingerprint.parse(values.getOrDefault("id", "")),
          Integer.parseInt(values.getOrDefault("disk", "")),
          below == null ? null : Fingerprint.parse(below),
          Long.parseLong(values.getOrDefault("size", "")),
          Long.parseLong(values.getOrDefault("inode", "")),
          Long.parseLong(values.getOrDefault("mtime", "")),
          Long.parseLong(values.getOrDefault("ctime", "0")));
    } catch (LibraryException | IllegalArgumentException e) {
      return null;
    }
  }

  /** Durably writes the sidecar of a file. */
  public void write(Path file) throws IOException {
    write(
        file,
        kind.firstLine
            + "\nversion "
            + version
            + "\nid "
            + manifest.toHex()
            + "\ndisk "
            + disk
            + (below == null ? "" : "\nbelow " + below.toHex())
            + "\nsize "
            + size
            + "\ninode "
            + inode
            + "\nmtime "
            + mtimeNanos
            + "\nctime "
            + ctimeNanos
            + "\n");
  }

  /** Marks a file as untrusted until its update from version {@code from}, if any, finishes. */
  static void writeUnfinished(Path file, @Nullable String from, String to) throws IOException {
    write(file, "unfinished from " + (from == null ? "unknown" : from) + " to " + to + "\n");
  }

  private static void write(Path file, String text) throws IOException {
    try (NewFile note = NewFile.createShared(beside(file))) {
      note.channel().write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
      note.keep();
    }
  }
}
