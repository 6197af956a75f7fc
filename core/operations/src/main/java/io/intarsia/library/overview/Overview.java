package io.intarsia.library.overview;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.OutdatedImages;
import io.intarsia.library.history.Parents;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.ReportCache;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the images that a user may read, computed in one pass over all versions.
 *
 * @param images the images that have a version, sorted by name
 * @param damaged their versions in which the last verification found lost data
 * @param statuses has the same keys as {@code images}
 * @param use the space usage of the whole store; null unless the user may see all images
 */
public record Overview(
    Map<String, Image> images,
    List<ImageReference> damaged,
    List<OutdatedImage> outdated,
    Map<String, ImageStatus> statuses,
    @Nullable StoreUse use) {

  public static Overview of(Workspace workspace, ReportCache reports) throws IOException {
    DamageMarks marks = KnownDamage.of(workspace);
    Overview known = reports.get(workspace, Overview.class, marks, same -> ofImages(same, marks));
    StoreUse use =
        workspace.permissions().seesAll()
            ? new StoreUse(
                reports.get(workspace, StoreUse.class, "", Overview::added),
                StoreUse.Disk.of(workspace.location()),
                marks.packs().size(),
                UsageHistory.read(workspace))
            : null;
    return new Overview(known.images, known.damaged, known.outdated, known.statuses, use);
  }

  private static Overview ofImages(Workspace workspace, DamageMarks marks) throws IOException {
    CatalogSnapshot snapshot = workspace.snapshot();
    Catalog catalog = workspace.catalog();
    ReadableVersions readable = workspace.readable(catalog);
    Map<String, Image> images = VersionLists.byName(readable, snapshot.images().values());
    List<OutdatedImage> outdated =
        OutdatedImages.among(
            images.values(),
            catalog,
            Parents.link(catalog, snapshot.versions()),
            name -> workspace.objects().get(name));
    Map<String, OutdatedImage> outdatedByName =
        outdated.stream().collect(Collectors.toMap(OutdatedImage::image, each -> each));
    VersionLists lists = new VersionLists(readable, catalog, marks, new ImagesById(catalog));
    Map<VersionId, VersionStatus> recorded = catalog.statuses();
    Map<String, ImageStatus> statuses = new LinkedHashMap<>();
    List<ImageReference> damaged = new ArrayList<>();
    for (Image image : images.values()) {
      ImageStatus status = ImageStatus.of(lists, image, recorded, outdatedByName.get(image.name()));
      statuses.put(image.name(), status);
      for (int number : status.image().damagedVersions()) {
        damaged.add(new ImageReference(image.name(), number));
      }
    }
    return new Overview(
        Collections.unmodifiableMap(images),
        List.copyOf(damaged),
        List.copyOf(outdated),
        Collections.unmodifiableMap(statuses),
        null);
  }

  private static List<StoreUse.Added> added(Workspace workspace) throws IOException {
    return workspace.snapshot().versions().stream()
        .filter(Version::present)
        .map(each ->
            new StoreUse.Added(
                each.id().imageId(),
                each.created(),
                each.sizes().virtualBytes(),
                each.sizes().storedBytes()))
        .toList();
  }
}
