package io.intarsia.server.page;

import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.reference.NameBytes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file that differs between two versions.
 *
 * @param folder its directory, with a trailing slash; prefixed by the partition unless it is in the
 *     root file system
 * @param changed the attributes that differ, such as {@code content} and {@code mode}
 * @param before the file in the first version; null if it is absent or was not looked up
 * @param after the file in the second version, likewise
 */
public record ComparedFile(
    String folder,
    String name,
    Kind kind,
    List<String> changed,
    @Nullable FoundFile before,
    @Nullable FoundFile after) {

  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED;

    /** In lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Creates an entry without looking the file up. */
  static ComparedFile of(FileDifference difference) {
    String text = NameBytes.decode(difference.path());
    int name = text.lastIndexOf('/', text.length() - 2) + 1;
    Kind kind =
        switch (difference.kind()) {
          case ADDED -> Kind.ADDED;
          case REMOVED -> Kind.REMOVED;
          case MODIFIED -> Kind.CHANGED;
        };
    return new ComparedFile(
        text.substring(0, name), text.substring(name), kind, difference.changed(), null, null);
  }

  ComparedFile with(@Nullable FoundFile first, @Nullable FoundFile second) {
    return new ComparedFile(folder, name, kind, changed, first, second);
  }

  /** Its partition, whose name may contain slashes; "" for the root file system. */
  String partition() {
    String path = folder + name + "/";
    return path.startsWith("/") ? "" : path.substring(0, path.indexOf(":/"));
  }

  String pathInPartition() {
    String path = (folder + name).substring(partition().isEmpty() ? 0 : partition().length() + 1);
    return path.isEmpty() ? "/" : path;
  }

  /** Describes the change. The timestamp is omitted, because it nearly always changes too. */
  public String change() {
    String what =
        changed.stream().filter(each -> !each.equals("mtime")).collect(Collectors.joining(", "));
    return what.isEmpty() ? kind.label() : what;
  }

  /** Whether both sides have content that can be compared line by line. */
  public boolean hasLines() {
    return changed.contains("content")
        && before != null
        && before.isFile()
        && after != null
        && after.isFile();
  }
}
