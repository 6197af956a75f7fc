package io.intarsia.command.report;

import io.intarsia.command.report.FileReport.FileJson;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.SearchHit;
import java.util.Objects;
import java.util.Optional;

/// @param guestPath the path in the guest; unlike `partition` and `path`, it follows mounts
public record HitJson(
    String image, int version, String partition, Optional<byte[]> guestPath, FileJson fileKeys) {
  public static HitJson of(SearchHit hit) {
    return new HitJson(
        hit.image(),
        hit.version(),
        hit.partition(),
        Optional.ofNullable(hit.guestPath()),
        FileJson.of(hit.file(), NotExaminedKeys.NONE));
  }

  /** An element that names a part of a version instead of a file. */
  public static HitJson none(Unexamined part, NotExaminedKeys notExamined) {
    ImageReference version = part.version();
    return new HitJson(
        version.name(),
        Objects.requireNonNull(version.version()),
        part.partition(),
        Optional.empty(),
        FileJson.none(notExamined));
  }
}
