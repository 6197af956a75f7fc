package io.intarsia.library.live;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.ManifestHistory;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A live image of a mirror, and the state of its base in that mirror or in the mirrored store.
 *
 * @param live has the current name and ID of its base
 */
public record MirrorClone(LiveRecord live, BaseState state) {

  public enum BaseState {
    PROTECTED,
    UNPROTECTED,
    REMOVED,
    /** The store has no record of it, as when it is an older copy. */
    UNKNOWN
  }

  /** The live images in a mirror's local directory, whose list opens with the store's keys. */
  public static List<MirrorClone> list(Workspace store, Path directory) throws IOException {
    store.permissions().requireAdministrator();
    List<MirrorClone> clones = new ArrayList<>();
    List<LiveRecord> listed;
    try {
      listed = MirrorLiveFile.read(store, StoreBackend.of(directory)).images();
    } catch (DamagedException e) {
      throw new DamagedException(directory.resolve(e.file()).toString(), e.what());
    }
    for (LiveRecord live : listed) {
      clones.add(of(store, live));
    }
    return clones;
  }

  /** Finds the base by its ID, because its name and number may now belong to other bytes. */
  static MirrorClone of(Workspace store, LiveRecord live) throws IOException {
    LiveRecord.Base base = Objects.requireNonNull(live.base());
    return store.read(catalog -> {
      Image named = catalog.image(base.image());
      Version version =
          new ManifestHistory(store, catalog)
              .versionOf(
                  Fingerprint.parse(base.id()),
                  each ->
                      each.id().number() == base.version()
                          && (named == null || named.id() == each.id().imageId()));
      if (version == null) {
        return new MirrorClone(live, BaseState.UNKNOWN);
      }
      Image image = Objects.requireNonNull(catalog.image(version.id().imageId()));
      long number = version.id().number();
      String id = Fingerprint.read(version.manifest(), 0).toHex();
      var current = new LiveRecord.Base(image.name(), number, id, base.disk(), null);
      BaseState ifPresent =
          image.details().isProtected(number) ? BaseState.PROTECTED : BaseState.UNPROTECTED;
      return new MirrorClone(
          new LiveRecord(
              live.id(), live.name(), live.owner(), live.virtualBytes(), current, 0, null),
          version.present() ? ifPresent : BaseState.REMOVED);
    });
  }

  public ImageReference base() {
    LiveRecord.Base base = Objects.requireNonNull(live.base());
    return new ImageReference(base.image(), (int) base.version());
  }
}
