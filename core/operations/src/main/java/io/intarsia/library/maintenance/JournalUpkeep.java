package io.intarsia.library.maintenance;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.live.JournalReader;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The part of gc and verify that concerns the journals of a cluster's live images. */
final class JournalUpkeep {
  private JournalUpkeep() {}

  private static @Nullable Journals journals(Workspace workspace) {
    StoreHost host = workspace.location().host();
    return host == null ? null : host.journals();
  }

  /**
   * Finds the entries that a commit or a discard has failed to delete. Run the result once the
   * current records are in the recovery log.
   */
  static IoAction planTrimming(Workspace workspace) throws IOException {
    Journals journals = journals(workspace);
    List<Long> ids = journals == null ? List.of() : journals.list();
    if (journals == null || ids.isEmpty()) {
      return () -> {};
    }
    workspace.closeCatalog(); // a journal follows its live image's record, so that is read last
    Map<Long, Long> firstLayers =
        workspace.catalog().liveImages().stream()
            .collect(Collectors.toMap(LiveEntry::id, LiveEntry::firstLayer));
    return () -> {
      for (long id : ids) {
        Long firstLayer = firstLayers.get(id);
        if (firstLayer == null) {
          journals.delete(id);
        } else {
          journals.trim(id, firstLayer.intValue());
        }
      }
    };
  }

  /** Reads all that a takeover would replay. */
  static List<Damage> findDamage(Workspace opened) throws IOException {
    Journals journals = journals(opened);
    List<Damage> found = new ArrayList<>();
    if (journals == null) {
      return found;
    }
    try (Workspace workspace = new Workspace(opened)) {
      Map<Long, LiveEntry> images =
          workspace.catalog().liveImages().stream()
              .collect(Collectors.toMap(LiveEntry::id, live -> live));
      for (Journals.Head head : journals.heads(List.copyOf(images.keySet()))) {
        LiveEntry live = Objects.requireNonNull(images.get(head.live()));
        try {
          new JournalReader(workspace, journals)
              .read(head, (int) live.firstLayer(), (_, _, _) -> {});
        } catch (JournalReader.TrimmedException e) {
          DebugLog.ignored("a journal has become obsolete", e);
        } catch (DamagedException e) {
          String what =
              "the journal of the live image '%s' is damaged (%s); commit it on its host"
                  .formatted(live.name(), e.what());
          found.add(
              new Damage(
                  e.file(), what, VerifyResult.Kind.RECORD, null, null, List.of(), List.of(), 0));
        }
      }
    } catch (DamagedException | CatalogException e) {
      DebugLog.ignored("damage to the records or the catalog is reported separately", e);
    }
    return found;
  }
}
