package io.intarsia.library.overview;

import io.intarsia.bytes.Internal;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.OutdatedImages;
import io.intarsia.library.history.Parents;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.workspace.CatalogSnapshot;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the images that a user may read, computed in one pass over all versions.
 *
 * @param images the images that have a version, sorted by name
 * @param damaged their versions in which the last verification found lost data
 * @param statuses the recorded statuses of all present versions, including unreadable ones
 * @param use the space usage of the whole store; null unless the user may see all images
 */
public record Overview(
    Map<String, Image> images,
    List<ImageReference> damaged,
    List<OutdatedImage> outdated,
    @Internal Map<VersionId, VersionStatus> statuses,
    @Nullable StoreUse use) {

  @Internal
  public Overview {}

  /** Creates an overview without statuses. */
  public Overview(
      Map<String, Image> images,
      List<ImageReference> damaged,
      List<OutdatedImage> outdated,
      @Nullable StoreUse use) {
    this(images, damaged, outdated, Map.of(), use);
  }

  public static Overview of(Workspace workspace) throws IOException {
    DamageMarks marks = KnownDamage.of(workspace);
    CatalogSnapshot snapshot = workspace.snapshot();
    ReadableVersions readable = workspace.readable(workspace.catalog());
    Map<String, Image> images = VersionLists.byName(readable, snapshot.images().values());
    Map<Long, String> names =
        images.values().stream().collect(Collectors.toMap(Image::id, Image::name));
    List<OutdatedImage> outdated =
        OutdatedImages.among(
            images.values(),
            Parents.link(readable.catalog(), snapshot.versions()),
            name -> workspace.objects().get(name));
    List<ImageReference> damaged = new ArrayList<>();
    List<StoreUse.Added> added = new ArrayList<>();
    for (Version version : snapshot.versions()) {
      if (version.present()) {
        long image = version.id().imageId();
        var sizes = version.sizes();
        added.add(
            new StoreUse.Added(
                image, version.created(), sizes.virtualBytes(), sizes.storedBytes()));
        String name = names.get(image);
        if (name != null
            && marks.versions().containsKey(version.id())
            && readable.contains(version.id())) {
          damaged.add(new ImageReference(name, (int) version.id().number()));
        }
      }
    }
    damaged.sort(Comparator.comparing(ImageReference::name));
    StoreUse use =
        workspace.permissions().seesAll()
            ? new StoreUse(
                added,
                StoreUse.Disk.of(workspace.location()),
                marks.packs().size(),
                UsageHistory.read(workspace))
            : null;
    return new Overview(images, damaged, outdated, readable.catalog().statuses(), use);
  }
}
