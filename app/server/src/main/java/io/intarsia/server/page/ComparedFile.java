package io.intarsia.server.page;

import io.intarsia.library.reference.NameBytes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A file that differs between two versions.
 *
 * @param folder that it lies in, with a slash at its end; a partition stands before it unless it is
 *     in the root file system
 * @param changed what differs of a file that both have, such as {@code content} and {@code mode}
 * @param before as it is in the first version, or null; also where that was not looked up
 * @param after the same of the second
 */
public record ComparedFile(
    String folder,
    String name,
    Kind kind,
    List<String> changed,
    @Nullable FoundFile before,
    @Nullable FoundFile after) {

  /** What happened to it. */
  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED;

    /** In lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One that was not looked up.
   *
   * @param path as comparisons name it
   */
  static ComparedFile of(byte[] path, Kind kind, List<String> changed) {
    String text = NameBytes.decode(path);
    int name = text.lastIndexOf('/', text.length() - 2) + 1;
    return new ComparedFile(
        text.substring(0, name), text.substring(name), kind, changed, null, null);
  }

  ComparedFile with(@Nullable FoundFile first, @Nullable FoundFile second) {
    return new ComparedFile(folder, name, kind, changed, first, second);
  }

  /** As comparisons name it. */
  byte[] path() {
    return NameBytes.encode(folder + name);
  }

  /** Whether only its time differs: in images that were built anew, that is most of them. */
  boolean isTimeOnly() {
    return changed.equals(List.of("mtime"));
  }

  /** What happened to it, for people. Files that changed have another time, too, as a rule. */
  public String change() {
    String what =
        changed.stream().filter(each -> !each.equals("mtime")).collect(Collectors.joining(", "));
    return what.isEmpty() ? kind.label() : what;
  }

  /** Whether both sides have bytes that may differ by lines. */
  public boolean hasLines() {
    return changed.contains("content")
        && before != null
        && before.isFile()
        && after != null
        && after.isFile();
  }
}
