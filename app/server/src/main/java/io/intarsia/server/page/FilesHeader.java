package io.intarsia.server.page;

import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.view.UnreadPlace;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The location within a version that a file page shows.
 *
 * @param part the partition, volume or file that holds the file system; "" for the root file system
 * @param parts all available parts
 * @param names the path's segments, from the root
 * @param unexamined the parts of the version that may affect what the page shows
 * @param versions those of the image, oldest first
 */
public record FilesHeader(
    ImageHeader image,
    String part,
    List<String> parts,
    List<String> names,
    List<Unexamined> unexamined,
    List<VersionSummary> versions) {
  private static final int NEARBY_VERSIONS = 50;

  /** The header for the path in the URL, which need not exist. */
  static FilesHeader unresolved(Visit visit, ImageHeader image, List<VersionSummary> versions)
      throws IOException {
    List<String> names =
        Stream.of(visit.part("path").split("/")).filter(name -> !name.isEmpty()).toList();
    return new FilesHeader(image, visit.value("part"), List.of(), names, List.of(), versions);
  }

  /** The versions to offer, newest first: those near the one shown, the newest and the oldest. */
  public List<VersionSummary> choices() {
    int shown = versions.stream().map(VersionSummary::version).toList().indexOf(image.version());
    return IntStream.range(0, versions.size())
        .filter(i -> i == 0 || i == versions.size() - 1 || Math.abs(i - shown) <= NEARBY_VERSIONS)
        .mapToObj(versions::get)
        .toList()
        .reversed();
  }

  public PageUrl history() {
    return inPart(PageUrl.of("images", image.image().name(), "history").path(path()));
  }

  /** This path in another version; {@code kind} is {@code files} or {@code raw}. */
  public PageUrl inVersion(int version, String kind) {
    return inPart(PageUrl.of("images", image.image().name(), version, kind).path(path()));
  }

  String title() {
    return "/" + Shown.name(path()) + " in " + image.image().name();
  }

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

  /** The page that describes this directory's archive. */
  public PageUrl archive() {
    return archive(image.version());
  }

  public PageUrl archive(int version) {
    return inVersion(version, "files").with("archive", "tar");
  }

  /** Drops the warnings that an archive's preview gives in more detail. */
  FilesHeader forArchive() {
    List<Unexamined> others =
        unexamined.stream()
            .filter(each -> !each.isMount() && each.kind() != UnreadPlace.Kind.ABSENT_DATA)
            .toList();
    return new FilesHeader(image, part, parts, names, others, versions);
  }

  /** The root of another part. */
  public PageUrl other(String other) {
    PageUrl address = image.of("files");
    return other.isEmpty() ? address : address.with("part", other);
  }

  private PageUrl in(String kind, String path) {
    return inPart(image.of(kind).path(path));
  }

  private PageUrl inPart(PageUrl address) {
    return part.isEmpty() ? address : address.with("part", part);
  }

  /** Without a leading slash. */
  public String path() {
    return String.join("/", names);
  }
}
