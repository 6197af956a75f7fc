package io.intarsia.library.overview;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The images that a user may read, and the damage that the last verification found.
 *
 * @param images those with a version, by name
 * @param damaged versions of them that lost something
 * @param damagedPacks of the whole store; 0 unless the user may know of all images
 */
public record Overview(Map<String, Image> images, List<ImageReference> damaged, int damagedPacks) {

  /** Reads it. */
  public static Overview of(Workspace workspace) throws IOException {
    DamageMarks marks = DamageMarks.read(workspace.location(), workspace.keys());
    ImageRights rights = workspace.rights();
    Map<Long, List<VersionId>> marked =
        marks.versions().keySet().stream()
            .sorted(Comparator.comparingLong(VersionId::number))
            .collect(Collectors.groupingBy(VersionId::imageId));
    return workspace.read(catalog -> {
      Map<String, Image> images = new LinkedHashMap<>();
      List<ImageReference> damaged = new ArrayList<>();
      for (Image image : catalog.images()) {
        if (image.versionCount() > 0 && rights.mayRead(image)) {
          images.put(image.name(), image);
          for (VersionId id : marked.getOrDefault(image.id(), List.of())) {
            Version version = catalog.version(id);
            if (version != null && version.present()) {
              damaged.add(new ImageReference(image.name(), (int) id.number()));
            }
          }
        }
      }
      return new Overview(images, damaged, rights.seesAll() ? marks.packs().size() : 0);
    });
  }
}
