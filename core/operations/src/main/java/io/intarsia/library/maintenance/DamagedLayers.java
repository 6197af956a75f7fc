package io.intarsia.library.maintenance;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the live images whose overlays have lost a file. Like a raw disk, their blocks have no
 * checksums. See docs/internals/formats/overlay.md.
 */
public final class DamagedLayers {
  public static final String ADVICE =
      "a damaged live image cannot be repaired; discard it, and clone its last version again";

  private static final int BLOCK_BYTES = 4096;

  private DamagedLayers() {}

  public static boolean includes(Damage damage) {
    return StoreFile.LIVE_LAYER.matches(damage.file());
  }

  static List<Damage> find(Workspace opened) throws IOException {
    List<Damage> found = new ArrayList<>();
    if (opened.location().isMirror() || !Files.exists(opened.directory().resolve("live"))) {
      return found;
    }
    try (Workspace workspace = new Workspace(opened)) {
      for (LiveEntry live : workspace.catalog().liveImages()) {
        for (Path file : lostFiles(workspace.directory(), live)) {
          workspace.closeCatalog(); // a commit or discard deletes layers after writing its record
          if (workspace.catalog().liveImages().stream()
              .anyMatch(now -> now.id() == live.id() && now.firstLayer() == live.firstLayer())) {
            String what =
                "missing or truncated, so the live image '%s' has lost its uncommitted writes"
                    .formatted(live.name());
            found.add(
                new Damage(
                    workspace.directory().relativize(file).toString(),
                    what,
                    VerifyResult.Kind.PACK,
                    null,
                    null,
                    List.of(),
                    List.of(),
                    0));
          }
        }
      }
    } catch (StoreException | CatalogException e) {
      DebugLog.ignored("damage to the records or the catalog is reported separately", e);
    }
    return found;
  }

  private static List<Path> lostFiles(Path store, LiveEntry live) {
    Path layers = store.resolve("live/" + live.id() + "/layers");
    List<Path> lost = new ArrayList<>();
    // A store that was restored from a mirror has no overlays, and other users cannot read them.
    for (long number = live.firstLayer(); Files.isReadable(layers); number++) {
      Path layer = layers.resolve(Long.toString(number));
      if (number > live.firstLayer() && !Files.exists(layer)) {
        break;
      }
      Stream.of("blocks", "data-0")
          .map(layer::resolve)
          .filter(file -> file.toFile().length() < BLOCK_BYTES)
          .forEach(lost::add);
    }
    return lost;
  }
}
