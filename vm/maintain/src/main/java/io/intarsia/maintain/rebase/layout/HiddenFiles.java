package io.intarsia.maintain.rebase.layout;

import io.intarsia.library.guest.Fstab;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.OpenSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The files of an opened system that the guest does not see, because it mounts something over them
 * that is not available here, such as another disk or a network share.
 */
public final class HiddenFiles {
  private static final int MAX_FILES = 200_000;

  private final OpenSystem system;
  private final Map<Fstab.Line, SortedMap<String, Stamp>> before = new HashMap<>();

  private record Stamp(long inode, long sizeBytes, FileStatus.Time changed) {}

  /** Must be created before the system is changed. */
  public HiddenFiles(OpenSystem system) throws IOException {
    this.system = system;
    for (Fstab.Line line : system.unavailableMounts()) {
      before.put(line, Objects.requireNonNullElseGet(below(line), TreeMap::new));
    }
  }

  /** Throws {@link BadChangeException} if one was written, since that would have no effect. */
  public void requireUnchanged() throws IOException {
    for (Fstab.Line line : system.unavailableMounts()) {
      SortedMap<String, Stamp> written = below(line);
      if (written == null) {
        throw new BadChangeException(
            "the image's mount at %s hides more than %d files; remove them with 'intarsia edit'"
                .formatted(line.directory(), MAX_FILES));
      }
      written.entrySet().removeAll(before.getOrDefault(line, new TreeMap<>()).entrySet());
      if (!written.isEmpty()) {
        throw new BadChangeException(
            "the guest would not see the new %s, because it mounts %s at %s, which is not available here; make this change in the running guest"
                .formatted(RawText.decode(written.firstKey()), line.device(), line.directory()));
      }
    }
  }

  /** Null if there are too many. */
  private @Nullable SortedMap<String, Stamp> below(Fstab.Line line) throws IOException {
    ImageFiles files = system.files();
    SortedMap<String, Stamp> stamps = new TreeMap<>();
    String top = RawText.encode(line.directory());
    List<String> paths = new ArrayList<>();
    if (files.target(top) != null) {
      paths.add(files.resolve(top));
    }
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      FileStatus status = matters(path) ? files.status(path) : null;
      if (status != null && status.isDirectory()) {
        files.list(path).forEach(entry -> paths.add(path + "/" + entry.name()));
      } else if (status != null) {
        stamps.put(path, new Stamp(status.inode(), status.size(), status.changed()));
      }
      if (paths.size() > MAX_FILES) {
        return null;
      }
    }
    return stamps;
  }

  private boolean matters(String path) {
    return !StateFile.isExcluded(path)
        && !StateFile.isCache(path)
        && !system.hasMounted(RawText.decode(path));
  }
}
