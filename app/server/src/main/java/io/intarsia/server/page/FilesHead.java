package io.intarsia.server.page;

import java.util.List;

/**
 * Where in a version a page about files is.
 *
 * @param part partition, volume or file that holds the files; "" for the root file system
 * @param parts all that there are
 * @param names of the path, from the root on
 */
public record FilesHead(ImageHead image, String part, List<String> parts, List<String> names) {

  /** The page of the first of the names; 0 for the root. */
  public Address to(int depth) {
    return in("files", String.join("/", names.subList(0, depth)));
  }

  /** The page of something in this directory. */
  public Address below(String name) {
    return in("files", path() + "/" + name);
  }

  /** The bytes of this file, or of this directory as an archive. */
  public Address raw() {
    return in("raw", path());
  }

  /** The root of another part. */
  public Address other(String other) {
    Address address = image.of("files");
    return other.isEmpty() ? address : address.with("part", other);
  }

  private Address in(String kind, String path) {
    Address address = image.of(kind).path(path);
    return part.isEmpty() ? address : address.with("part", part);
  }

  private String path() {
    return String.join("/", names);
  }
}
