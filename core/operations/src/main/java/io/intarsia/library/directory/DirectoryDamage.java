package io.intarsia.library.directory;

import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.maintenance.VerifyResult.Touch;
import io.intarsia.library.rights.ImagePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes damage by the paths in the live directory, instead of its hidden versions. */
public final class DirectoryDamage {
  /** Precedes a path, which begins with a slash, wherever reports name a version. */
  public static final String PREFIX = "live-directory";

  private DirectoryDamage() {}

  /** A problem with one of the directory's own files, whose path is relative to the store. */
  public static Damage of(String file, String what) {
    return new Damage(file, what, VerifyResult.Kind.PACK, null, null, List.of(), List.of(), 0);
  }

  /** The hidden versions that are affected, as {@code NAME@V}. */
  public static Set<String> hiddenVersions(List<Damage> damaged) {
    return damaged.stream()
        .flatMap(damage -> damage.versions().stream())
        .filter(ImagePermissions::isServiceImage)
        .collect(Collectors.toSet());
  }

  /** Replaces each version that is a key of {@code names} with its values. */
  public static List<Damage> renamed(List<Damage> damaged, Map<String, List<String>> names) {
    return damaged.stream()
        .map(damage ->
            new Damage(
                damage.file(),
                damage.what(),
                damage.kind(),
                damage.pack(),
                damage.fingerprint(),
                damage.versions().stream()
                    .flatMap(version -> names.getOrDefault(version, List.of(version)).stream())
                    .distinct()
                    .toList(),
                damage.touches().stream().flatMap(touch -> renamed(touch, names)).toList(),
                damage.touchesLeftOut()))
        .toList();
  }

  private static Stream<Touch> renamed(Touch touch, Map<String, List<String>> names) {
    List<String> paths = names.get(touch.image() + "@" + touch.version());
    return paths == null
        ? Stream.of(touch)
        : paths.stream()
            .map(path -> new Touch(path, 0, touch.partition(), touch.path(), touch.offset()));
  }
}
