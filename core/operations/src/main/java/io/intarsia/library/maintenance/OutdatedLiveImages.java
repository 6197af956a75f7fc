package io.intarsia.library.maintenance;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.workspace.LostCommit;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the live images whose hosts have made a commit that the cluster has lost. */
public final class OutdatedLiveImages {
  private static final String FOLDER = "live/";

  private OutdatedLiveImages() {}

  /** Whether the damage is such a live image, which only its own host can repair. */
  public static boolean includes(Damage damage) {
    return damage.file().startsWith(FOLDER) && !DamagedLayers.includes(damage);
  }

  static List<Damage> find(Workspace opened) throws IOException {
    StoreHost host = opened.location().host();
    if (host == null) {
      return List.of();
    }
    Map<String, Damage> found = new TreeMap<>();
    try (Workspace workspace = new Workspace(opened)) {
      OverlayReports source = host.reports();
      List<Long> ids = workspace.catalog().liveImages().stream().map(LiveEntry::id).toList();
      List<OverlayReports.Report> reports =
          source == null || ids.isEmpty() ? List.of() : source.read(ids);
      workspace.closeCatalog(); // a report follows its record, so the records are read last
      Catalog catalog = workspace.catalog();
      for (LiveEntry live : catalog.liveImages()) {
        if (reports.stream()
            .map(OverlayReports.Report::overlay)
            .anyMatch(overlay ->
                overlay.live() == live.id() && overlay.firstLayer() > live.firstLayer())) {
          add(found, FOLDER + live.id(), live.name());
        }
      }
      for (LostCommit commit : LostCommit.list(workspace)) {
        if (commit.isMissing(catalog)) {
          add(found, FOLDER + commit.overlay().getFileName(), commit.name());
        }
      }
    } catch (DamagedException | CatalogException e) {
      DebugLog.ignored("damage to the records or the catalog is reported separately", e);
    }
    return List.copyOf(found.values());
  }

  private static void add(Map<String, Damage> found, String file, String name) {
    String what = "the store has lost a commit of the live image '" + name + "'";
    found.put(
        file,
        new Damage(file, what, VerifyResult.Kind.RECORD, null, null, List.of(), List.of(), 0));
  }
}
