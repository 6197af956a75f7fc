package io.intarsia.library.live;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A snapshot of the catalog's live images, as seen by one user. */
final class LiveList {
  private final ImagePermissions permissions;
  private final Catalog catalog;
  private final LiveHosts homes;

  /** The user-visible names of the images read so far, by id. */
  private final ImagesById images;

  LiveList(Workspace workspace, Catalog catalog) {
    this.permissions = workspace.permissions();
    this.catalog = catalog;
    this.images = new ImagesById(catalog);
    this.homes = new LiveHosts(workspace, catalog);
  }

  /** The live images whose names match, sorted by name. */
  List<LiveRecord> named(Predicate<String> wanted) throws IOException {
    List<LiveEntry> all = catalog.liveImages();
    LiveNames names = LiveNames.of(permissions, all);
    List<LiveRecord> records = new ArrayList<>();
    for (LiveEntry live : all) {
      if (permissions.mayUse(live) && wanted.test(names.shown(live))) {
        records.add(
            new LiveRecord(
                live.id(),
                names.shown(live),
                live.owner(),
                live.virtualBytes(),
                base(live.base()),
                (int) live.firstLayer(),
                homes.of(live)));
      }
    }
    return records;
  }

  /** The visible disks of each VM that has several, sorted by name. */
  List<List<LiveRecord>> groups() throws IOException {
    List<List<Long>> groups = catalog.liveGroups();
    List<LiveRecord> all = groups.isEmpty() ? List.of() : named(_ -> true);
    return groups.stream()
        .map(ids -> all.stream().filter(live -> ids.contains(live.id())).toList())
        .filter(disks -> !disks.isEmpty())
        .toList();
  }

  LiveRecord.@Nullable Base base(@Nullable LiveBase base) throws IOException {
    if (base == null) {
      return null;
    }
    String id = Fingerprint.read(base.manifest(), 0).toHex();
    Image image = images.get(base.version().imageId());
    AutomaticVersion automatic =
        image != null && image.name().equals(AutomaticVersion.IMAGE)
            ? AutomaticVersion.of(catalog, base.version())
            : null;
    if (automatic == null) {
      return new LiveRecord.Base(
          image(base.version().imageId()), base.version().number(), id, base.disk(), null);
    }
    Instant cut = automatic.cut(catalog);
    AutomaticVersion.Origin origin = automatic.origin();
    return origin == null
        ? new LiveRecord.Base("", 0, id, 0, new LiveRecord.Changes(cut, 0, 0, false))
        : new LiveRecord.Base(
            image(origin.version().imageId()),
            origin.version().number(),
            id,
            0,
            new LiveRecord.Changes(cut, origin.disk(), origin.disks(), origin.isCommit()));
  }

  private String image(long id) throws IOException {
    Image image = images.get(id);
    return image == null || !permissions.maySee(image) ? "?" : image.name();
  }
}
