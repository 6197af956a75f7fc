package io.intarsia.library.checkin.plan;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a directory that differ from its earlier state. A name whose inode has changed is
 * both added and removed.
 *
 * @param added in disk order
 * @param removed the earlier inode numbers by name, in the order of stored directories
 * @param damage what the listing of the current state has thrown, or null
 */
public record NameChanges(
    List<Child> added, NavigableMap<byte[], Long> removed, @Nullable MalformedException damage) {
  public record Child(byte[] name, long inode) {}

  /** Like {@link FileSystem#list}, but visits only the added entries. */
  void list(FileSystem.EntryVisitor visitor) throws IOException {
    for (Child child : added) {
      visitor.entry(child.name, child.inode);
    }
    if (damage != null) {
      throw damage;
    }
  }
}
