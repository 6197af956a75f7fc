package io.intarsia.formats.image;

import io.intarsia.bytes.FileSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows the chain of files that an image names, also those that were not allowed, to list them
 * all for people. Only regular files are opened, and nothing of them is kept.
 */
public final class NeededAllowedBackingFiles implements BackingFiles {
  private final AllowedBackingFiles files;
  private final Set<String> found;
  private final Set<String> missing;

  private NeededAllowedBackingFiles(
      AllowedBackingFiles files, Set<String> found, Set<String> missing) {
    this.files = files;
    this.found = found;
    this.missing = missing;
  }

  /** Opens the image for which files are needed. */
  @FunctionalInterface
  public interface Opening {
    DiskImage open(BackingFiles files) throws IOException;
  }

  /**
   * What to say where a file was refused.
   *
   * @param refused what was said of the first one
   */
  public static BackingNotAllowedException all(
      AllowedBackingFiles files, BackingNotAllowedException refused, Opening opening) {
    NeededAllowedBackingFiles needed =
        new NeededAllowedBackingFiles(files, new LinkedHashSet<>(), new LinkedHashSet<>());
    try (DiskImage image = opening.open(needed)) {
      image.format();
    } catch (IOException | RuntimeException e) {
      // What is known by then is said.
    }
    boolean more = needed.found.size() + needed.missing.size() > 1 || !needed.missing.isEmpty();
    return more
        ? new BackingNotAllowedException(
            files.image().toString(),
            refused.name(),
            List.copyOf(needed.found),
            List.copyOf(needed.missing))
        : refused;
  }

  @Override
  public void expect(List<String> names) {
    for (String name : names) {
      try {
        note(name);
      } catch (IOException e) {
        missing.add(name);
      }
    }
  }

  private @Nullable Path note(String name) throws IOException {
    Path file = files.found(name);
    String decoded = FileReferences.spellings(name).getLast();
    if (file == null && (decoded.equals(name) || files.found(decoded) == null)) {
      missing.add(decoded);
    } else if (file != null && !files.isAllowed(file)) {
      found.add(file.toString());
    }
    return file;
  }

  @Override
  public Backing open(String name) throws IOException {
    Path file = note(name);
    if (file == null || !Files.isRegularFile(file)) {
      throw new BackingNotAllowedException(files.image().toString(), name, name);
    }
    return new Backing(
        FileSource.open(file), new NeededAllowedBackingFiles(files.below(file), found, missing));
  }
}
