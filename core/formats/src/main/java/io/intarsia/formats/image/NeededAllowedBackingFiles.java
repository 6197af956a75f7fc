package io.intarsia.formats.image;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.file.FileSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows an image's whole backing chain, even disallowed files, to list them in an error. Only
 * regular files are opened, and no data is kept.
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

  /** Extends the error about the first refused file to all of them. */
  public static BackingNotAllowedException all(
      AllowedBackingFiles files,
      BackingNotAllowedException refused,
      IoFunction<BackingFiles, DiskImage> opening) {
    NeededAllowedBackingFiles needed =
        new NeededAllowedBackingFiles(files, new LinkedHashSet<>(), new LinkedHashSet<>());
    try (DiskImage image = opening.apply(needed)) {
      image.format();
    } catch (IOException | RuntimeException e) {
      // Report the files found so far.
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
