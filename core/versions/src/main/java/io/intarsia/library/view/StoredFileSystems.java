package io.intarsia.library.view;

import io.intarsia.library.manifest.FileSystemManifest;

/** How paths name the file systems of a stored version. */
public final class StoredFileSystems {
  /** The partition name under which the attachments appear in paths. */
  public static final String ATTACHMENTS = "attachments";

  /** A file system and the name of its place in paths. */
  public record Named(String partition, FileSystemManifest fileSystem) {}

  private StoredFileSystems() {}
}
