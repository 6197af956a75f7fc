package io.intarsia.maintain.rebase.packages;

import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a stored system's package database records about its files. Paths lead through no link. */
public interface ShippedFiles {
  /** The name and version of a package that has this path; null if none does. */
  @Nullable String owner(String path);

  /** The paths of the packages with these names, whether they exist or not. */
  Collection<String> pathsOf(Set<String> packages);

  /** Whether an existing file is known to differ from what its package shipped. */
  boolean isEdited(String path) throws IOException;

  /** Whether a package means a file to be edited. It may have no {@link #owner}, as with ucf. */
  boolean isConfiguration(String path) throws IOException;

  /** The package's text of a configuration file, if the system keeps a copy of it. */
  @Nullable String original(String path) throws IOException;

  /** Whether a text, with one character per byte, has the recorded checksum of a file. */
  boolean hasShippedText(String path, String text) throws IOException;

  /** Whether an existing file has the shipped mode and owner; null if they are not recorded. */
  @Nullable Boolean hasShippedPermissions(String path) throws IOException;
}
