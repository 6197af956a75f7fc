package io.intarsia.library.view;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSource;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Queues the subdirectories of a directory while it is read, for a walk that enters them
 * afterwards. If there are many, the directory is read a second time instead.
 */
public final class Subdirectories {
  private static final int MAX_QUEUED = 4096;

  private final ObjectSource objects;
  private final MountedPath parent;
  private final ArrayDeque<DirectoryEntry> queued = new ArrayDeque<>();
  private @Nullable DirectoryCursor again;
  private long left;

  public Subdirectories(ObjectSource objects, MountedPath parent) {
    this.objects = objects;
    this.parent = parent;
  }

  /** Takes each subdirectory in order, before the first call of {@link #next}. */
  public void add(DirectoryEntry subdirectory) {
    if (++left <= MAX_QUEUED) {
      queued.add(subdirectory);
    } else {
      queued.clear();
    }
  }

  /** Returns null after the last one. */
  public @Nullable MountedPath next() throws IOException {
    if (left == 0) {
      return null;
    }
    left--;
    DirectoryEntry entry = queued.poll();
    while (entry == null || entry.type() != FileType.DIRECTORY) {
      if (again == null) {
        again = new DirectoryCursor(objects, parent.entry().requireDirectory());
      }
      entry = Objects.requireNonNull(again.next());
    }
    return parent.child(entry);
  }
}
