package io.intarsia.server.page;

import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;

/** The two versions of a comparison. */
public record VersionPair(VersionSummary before, VersionSummary after) {

  /** Resolves a URL such as {@code /compare/debian/1/debian/latest}. */
  static VersionPair of(Visit visit) throws IOException {
    return of(visit.library(), visit.version().toString(), visit.version("other", "to").toString());
  }

  static VersionPair of(Library library, String before, String after) throws IOException {
    return new VersionPair(
        library.show(ImageReference.parse(before)).summary(),
        library.show(ImageReference.parse(after)).summary());
  }

  ImageReference a() {
    return reference(before);
  }

  ImageReference b() {
    return reference(after);
  }

  private static ImageReference reference(VersionSummary version) {
    return new ImageReference(version.image(), version.version());
  }

  /** {@code NAME@V} of the first. */
  public String from() {
    return a().toString();
  }

  /** {@code NAME@V} of the second. */
  public String to() {
    return b().toString();
  }

  /** The comparison page, or one of its subpages. */
  public PageUrl address(Object... below) {
    Object[] parts = new Object[5 + below.length];
    parts[0] = "compare";
    parts[1] = before.image();
    parts[2] = before.version();
    parts[3] = after.image();
    parts[4] = after.version();
    System.arraycopy(below, 0, parts, 5, below.length);
    return PageUrl.of(parts);
  }

  public PageUrl lines(ComparedFile file) {
    return in(file, address("lines"));
  }

  /** The page of a file in the version that has it; in the second one if both do. */
  public PageUrl file(ComparedFile file) {
    VersionSummary version = file.kind() == ComparedFile.Kind.REMOVED ? before : after;
    return in(file, PageUrl.of("images", version.image(), version.version(), "files"));
  }

  private static PageUrl in(ComparedFile file, PageUrl address) {
    address.path(file.pathInPartition());
    return file.partition().isEmpty() ? address : address.with("part", file.partition());
  }

  public static PageUrl page(VersionSummary version) {
    return PageUrl.of("images", version.image(), version.version());
  }

  public PageUrl reversed() {
    return new VersionPair(after, before).address();
  }
}
