package io.intarsia.library.maintenance;

import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.function.UnaryOperator;

/**
 * The store's settings together with the size of the read cache, which each host has for itself.
 */
public final class ChangeSettings {
  private ChangeSettings() {}

  public static StoreSettings read(Workspace workspace) throws IOException {
    long cacheBytes = new CacheDirectory(workspace.directory()).setting();
    return workspace.store().settings().withReadCacheBytes(cacheBytes);
  }

  public static StoreSettings run(Workspace workspace, UnaryOperator<StoreSettings> change)
      throws IOException {
    CacheDirectory cache = new CacheDirectory(workspace.directory());
    long cacheBytes = cache.setting();
    Store store = workspace.store();
    StoreSettings changed =
        store.change(stored -> change.apply(stored.withReadCacheBytes(cacheBytes)));
    if (changed.readCacheBytes() != cacheBytes) {
      try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
        cache.changeSetting(changed.readCacheBytes());
      }
    }
    workspace.reopenStore();
    return changed;
  }
}
