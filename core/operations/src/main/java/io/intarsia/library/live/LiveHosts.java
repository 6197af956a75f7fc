package io.intarsia.library.live;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.LiveHost;
import io.intarsia.library.live.LiveRecord.Home;
import io.intarsia.library.live.LiveRecord.State;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which host has which live image in a shared store. The creation record names the host, and
 * each host reports which live images it has open.
 */
final class LiveHosts {
  private final Workspace workspace;
  private final Catalog catalog;
  private final @Nullable StoreHost here;

  /** The running hosts and their open live images; queried at most once. */
  private @Nullable Set<String> present;

  LiveHosts(Workspace workspace, Catalog catalog) {
    this.workspace = workspace;
    this.catalog = catalog;
    this.here = workspace.location().host();
  }

  /** The path that a host advertises while it has a live image open. */
  static String use(long id) {
    return "live/" + id;
  }

  /** This host, as records name it; null if the store is not shared. */
  static @Nullable LiveHost here(Workspace workspace) {
    StoreHost host = workspace.location().host();
    return host == null ? null : new LiveHost(host.id(), host.name());
  }

  /** Null if the store is not shared, and for live images of older releases. */
  @Nullable Home of(LiveEntry live) throws IOException {
    if (here == null) {
      return null;
    }
    CatalogChange creation = change(live.id());
    LiveHost host =
        switch (creation) {
          case LiveCreated created -> created.host();
          case LiveTakenOver taken -> taken.host();
          default -> null;
        };
    if (host == null) {
      return null;
    }
    LiveCreated first = first(creation);
    String formerName = first == null || first.name().equals(live.name()) ? null : first.name();
    return new Home(
        host.name(), state(live, host), formerName, host.id(), first != null && first.isLocal());
  }

  CatalogChange change(long number) throws IOException {
    return record(number).change();
  }

  VersionRecord record(long number) throws IOException {
    byte[] kept = catalog.record(number);
    return VersionRecordCodec.decode(kept == null ? workspace.records().read(number) : kept);
  }

  /** A live image as it was before any takeover. */
  private @Nullable LiveCreated first(CatalogChange creation) throws IOException {
    CatalogChange first = creation;
    while (first instanceof LiveTakenOver taken) {
      first = change(taken.id());
    }
    return first instanceof LiveCreated created ? created : null;
  }

  private State state(LiveEntry live, LiveHost host) throws IOException {
    boolean isOwn = here != null && here.id().equals(host.id());
    // Without the overlay, this host may be a clone of the one that has it open.
    if (isOwn && Files.exists(workspace.directory().resolve("live/" + live.id()))) {
      return State.HERE;
    }
    if (present == null) {
      present = here == null ? Set.of() : here.present();
    }
    if (present.contains(use(live.id()))) {
      return State.OPEN;
    }
    if (isOwn) {
      return State.HERE;
    }
    return present.contains(host.id()) ? State.CLOSED : State.GONE;
  }
}
