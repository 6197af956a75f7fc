package io.intarsia.library.view;

import io.intarsia.library.manifest.DirectoryEntry;

/**
 * A resolved path in a stored tree.
 *
 * @param path canonical and absolute, with no symbolic link before the last component
 * @param shown the path as displayed in listings, relative to the guest's root directory
 */
public record TreePath(byte[] path, DirectoryEntry entry, byte[] shown) {

  /** A path that is displayed unchanged. */
  public TreePath(byte[] path, DirectoryEntry entry) {
    this(path, entry, path);
  }
}
