package io.intarsia.server.page;

import io.intarsia.library.coverage.Unexamined;
import java.util.List;

/**
 * The location within a version that a file page shows.
 *
 * @param part the partition, volume or file that holds the file system; "" for the root file system
 * @param parts all available parts
 * @param names the path's segments, from the root
 * @param unexamined the parts of the version that may affect what the page shows
 */
public record FilesHeader(
    ImageHeader image,
    String part,
    List<String> parts,
    List<String> names,
    List<Unexamined> unexamined) {

  /** The page of the ancestor at this depth; 0 for the root. */
  public PageUrl to(int depth) {
    return in("files", String.join("/", names.subList(0, depth)));
  }

  /** The page of an entry in this directory. */
  public PageUrl below(String name) {
    return in("files", path() + "/" + name);
  }

  /** The download URL of this file, or of this directory as an archive. */
  public PageUrl raw() {
    return in("raw", path());
  }

  /** The root of another part. */
  public PageUrl other(String other) {
    PageUrl address = image.of("files");
    return other.isEmpty() ? address : address.with("part", other);
  }

  private PageUrl in(String kind, String path) {
    PageUrl address = image.of(kind).path(path);
    return part.isEmpty() ? address : address.with("part", part);
  }

  private String path() {
    return String.join("/", names);
  }
}
