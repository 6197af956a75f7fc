package io.intarsia.library.live;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveDiscarded;
import io.intarsia.catalog.CatalogChange.LiveRebased;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.LiveHost;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reconstructs the live images of orphaned overlays from the records. */
final class OrphanSearch {
  private final Workspace workspace;
  private final Catalog catalog;
  private final LiveHost here;
  private final LiveHosts hosts;

  OrphanSearch(Workspace workspace, Catalog catalog, LiveHost here) {
    this.workspace = workspace;
    this.catalog = catalog;
    this.here = here;
    this.hosts = new LiveHosts(workspace, catalog);
  }

  List<OrphanedOverlay> among(List<String> directories) throws IOException {
    List<LiveEntry> present = catalog.liveImages();
    Set<Long> ids = present.stream().map(LiveEntry::id).collect(Collectors.toSet());
    Set<String> names =
        present.stream().map(LiveEntry::name).collect(Collectors.toCollection(HashSet::new));
    List<OrphanedOverlay> orphans = new ArrayList<>();
    for (String directory : directories) {
      long id = directory.contains(".") ? 0 : Long.parseLong(directory);
      byte[] key = keyIfCreatedHere(id);
      if (key != null && ids.contains(id)) {
        continue;
      }
      LiveRecord live =
          key == null
              ? new LiveRecord(0, "lost-" + directory.replace(".lost", ""), "", 0, null, 0, null)
              : stateBefore(id, catalog.lastRecord() + 1);
      if (workspace.permissions().mayUse(live.owner())) {
        String wanted = key == null ? live.name() : TakeOver.keptName(live.name(), here.name());
        String name = wanted;
        for (int i = 2; catalog.image(name) != null || !names.add(name); i++) {
          name = wanted + "-" + i;
        }
        LiveRecord.Home home =
            new LiveRecord.Home(here.name(), LiveRecord.State.HERE, live.name(), here.id(), true);
        orphans.add(new OrphanedOverlay(directory, live.withName(name, home), key));
      }
    }
    return orphans;
  }

  /** After a restore, the number of an overlay may be that of any other record. */
  private byte @Nullable [] keyIfCreatedHere(long id) throws IOException {
    if (id == 0 || id > catalog.lastRecord()) {
      return null;
    }
    return switch (hosts.change(id)) {
      case LiveCreated created when isHere(created.host()) -> created.key();
      case LiveTakenOver taken when isHere(taken.host()) -> taken.key();
      default -> null;
    };
  }

  private boolean isHere(@Nullable LiveHost host) {
    return host == null || host.id().equals(here.id());
  }

  /** Replays the records of one live image, which the catalog no longer has. */
  private LiveRecord stateBefore(long id, long end) throws IOException {
    LiveList list = new LiveList(workspace, catalog);
    LiveRecord first =
        switch (hosts.change(id)) {
          case LiveCreated created ->
              new LiveRecord(
                  id,
                  created.name(),
                  created.owner(),
                  created.virtualBytes(),
                  list.base(created.base()),
                  0,
                  null);
          case LiveTakenOver taken -> stateBefore(taken.id(), id);
          default -> throw new LibraryException("record " + id + " did not create a live image");
        };
    LiveRecord.Base base = first.base();
    int firstLayer = 0;
    for (long number = id + 1; number < end; number++) {
      CatalogChange change = hosts.change(number);
      if (change instanceof LiveRebased rebased && rebased.id() == id) {
        base = list.base(rebased.base());
        firstLayer = (int) rebased.firstLayer();
      } else if (change instanceof LiveDiscarded discarded && discarded.id() == id) {
        break;
      }
    }
    return new LiveRecord(
        id, first.name(), first.owner(), first.virtualBytes(), base, firstLayer, null);
  }
}
