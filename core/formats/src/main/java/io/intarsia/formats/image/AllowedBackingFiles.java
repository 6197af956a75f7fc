package io.intarsia.formats.image;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Opens only the allowed files, and files in allowed directories. A stored name is relative to its
 * image, without QEMU's {@code file:}. Since images are often moved together, a missing or
 * disallowed file is also sought beside the image, and a missing one in the allowed directories.
 */
public final class AllowedBackingFiles implements BackingFiles {
  /** QEMU opens {@code file:base.qcow2} as {@code base.qcow2}. */
  private static final String FILE_PROTOCOL = "file:";

  /** QEMU protocol names such as {@code nbd://host/disk} or {@code json:{...}}, but not drives. */
  private static final Pattern PROTOCOL = Pattern.compile("(?!file:)[a-z][a-z0-9+-]+:");

  private final Path image;
  private final List<Path> allowed;
  private final List<Path> chain;

  private AllowedBackingFiles(Path image, List<Path> allowed, List<Path> above) {
    this.image = image;
    this.allowed = allowed;
    this.chain = new ArrayList<>(above);
    this.chain.add(image);
  }

  /** The {@code allowed} files and directories apply to the image and its whole backing chain. */
  public static AllowedBackingFiles of(Path image, List<Path> allowed) {
    return new AllowedBackingFiles(image, List.copyOf(allowed), List.of());
  }

  @Override
  public Backing open(String name) throws IOException {
    Path requested = resolve(name);
    if (requested != null && Files.notExists(requested) && PROTOCOL.matcher(name).lookingAt()) {
      throw new UnsupportedException(
          image.toString(),
          "part of the disk is stored in '"
              + name
              + "', which is not a file path; convert the disk to a single image file first");
    }
    if (requested != null && isOneOf(requested, chain)) {
      throw new MalformedException(image.toString(), "the backing chain has a loop at " + name);
    }
    for (Path candidate : candidates(name, requested)) {
      if (isAllowed(candidate) && !isOneOf(candidate, chain)) {
        return new Backing(
            FileSource.open(candidate), new AllowedBackingFiles(candidate, allowed, chain));
      }
    }
    if (requested != null && isNamed(requested) && Files.notExists(requested)) {
      throw new NoSuchFileException(
          requested.toString(), null, "no such file or directory; required by " + image);
    }
    Path existing = found(name);
    String file =
        existing != null ? existing.toString() : requested == null ? name : requested.toString();
    throw new BackingNotAllowedException(image.toString(), name, file);
  }

  private @Nullable Path resolve(String name) {
    try {
      return name.startsWith(FILE_PROTOCOL)
          ? withoutProtocol(name.substring(FILE_PROTOCOL.length()))
          : image.resolveSibling(name);
    } catch (InvalidPathException e) {
      return null;
    }
  }

  /** QEMU resolves such a name in its working directory; if nothing is there, try the image's. */
  private Path withoutProtocol(String name) {
    Path file = Path.of(name);
    return Files.exists(file) ? file : image.resolveSibling(file);
  }

  /** The paths at which to look for a file, most likely first. */
  private List<Path> candidates(String name, @Nullable Path requested) {
    List<Path> candidates = new ArrayList<>();
    if (requested != null) {
      candidates.add(requested);
    }
    String last = name.substring(1 + Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')));
    if (last.isEmpty() || last.indexOf('\0') >= 0) {
      return candidates;
    }
    candidates.add(image.resolveSibling(last));
    if (requested == null || Files.notExists(requested)) {
      for (Path path : allowed) {
        candidates.add(Files.isDirectory(path) ? path.resolve(last) : path.resolveSibling(last));
      }
    }
    return candidates;
  }

  /** The path of a file, whether allowed or not; null if it is not found. */
  @Nullable Path found(String name) throws IOException {
    for (Path candidate : candidates(name, resolve(name))) {
      if (Files.exists(candidate) && !isOneOf(candidate, chain)) {
        return candidate;
      }
    }
    return null;
  }

  /** The opener for the files that a backing file refers to, even if it is not allowed itself. */
  AllowedBackingFiles below(Path file) {
    return new AllowedBackingFiles(file, allowed, chain);
  }

  Path image() {
    return image;
  }

  boolean isAllowed(Path file) throws IOException {
    if (isOneOf(file, allowed)) {
      return true;
    }
    for (Path folder : allowed) {
      if (Files.isDirectory(folder)
          && Files.isRegularFile(file)
          && file.toRealPath().startsWith(folder.toRealPath())) {
        return true;
      }
    }
    return false;
  }

  private boolean isNamed(Path file) {
    Path plain = file.toAbsolutePath().normalize();
    return allowed.stream().anyMatch(path -> path.toAbsolutePath().normalize().equals(plain));
  }

  private static boolean isOneOf(Path file, List<Path> files) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    for (Path other : files) {
      if (Files.exists(other) && Files.isSameFile(file, other)) {
        return true;
      }
    }
    return false;
  }
}
