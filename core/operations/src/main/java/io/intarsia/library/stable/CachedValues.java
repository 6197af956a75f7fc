package io.intarsia.library.stable;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Caches values whose computation reads a whole disk. Each key starts with a version ID. */
public final class CachedValues {
  private static final String FOLDER = "stable/";

  private final ServiceFiles files;
  private final RecentlyUsed<String, String> unsaved = new RecentlyUsed<>(4 << 20, String::length);
  private final Map<String, Object> computing = new ConcurrentHashMap<>();

  CachedValues(ServiceFiles files) {
    this.files = files;
  }

  @Nullable String known(String key) throws IOException {
    try {
      String kept = files.read(FOLDER + key);
      return kept == null ? unsaved.known(key) : kept.replace("\"", "");
    } catch (DamagedException e) {
      DebugLog.ignored("cannot read a cached value", e);
      return unsaved.known(key);
    }
  }

  String get(String key, RecentlyUsed.Loader<String, IOException> computation) throws IOException {
    synchronized (computing.computeIfAbsent(key, _ -> new Object())) {
      String known = known(key);
      String value = known != null ? known : keep(key, computation.load());
      computing.remove(key);
      return value;
    }
  }

  private String keep(String key, String value) {
    try {
      files.changeOrBeginAnew(FOLDER + key, _ -> '"' + value + '"');
    } catch (IOException | IllegalStateException e) {
      DebugLog.ignored("cannot save a cached value", e);
      unsaved.put(key, value); // the store is read-only or full, or the value is too long
    }
    return value;
  }

  /** Copies the digests of a version to its new ID, so that pulls by digest still find it. */
  public static void copy(Workspace workspace, String from, String to) throws IOException {
    for (String name : ServiceFiles.list(workspace, FOLDER)) {
      if (name.contains(from)) {
        ServiceFiles.changeOrBeginAnew(
            workspace, name.replace(from, to), _ -> ServiceFiles.read(workspace, name));
      }
    }
  }

  /** Deletes the values of versions that gc no longer keeps. */
  public static void forgetRemoved(Workspace workspace) throws IOException {
    Set<Fingerprint> kept = workspace.keptManifests();
    for (String name : ServiceFiles.list(workspace, FOLDER)) {
      if (!kept.contains(Fingerprint.parse(name.split("[/-]", -1)[1]))) {
        ServiceFiles.changeOrBeginAnew(workspace, name, _ -> null);
      }
    }
  }
}
