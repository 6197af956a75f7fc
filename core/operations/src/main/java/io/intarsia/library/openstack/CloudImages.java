package io.intarsia.library.openstack;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudCopy;
import io.intarsia.library.cloud.CloudFiles;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.cloud.GlanceImage.Upload;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.stable.ZeroedFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads OpenStack images, without checking permissions. Thread-safe. */
public final class CloudImages {
  private final Workspaces workspaces;

  /** Saves lists from reading the files that have not changed. */
  private final Map<String, Cached> cache = new ConcurrentHashMap<>();

  private record Cached(long stamp, @Nullable GlanceImage record) {}

  /**
   * @param workspaces of an administrator
   */
  public CloudImages(Workspaces workspaces) {
    this.workspaces = workspaces;
  }

  /** Makes changes that the log attributes to a user. */
  public CloudChanges changesBy(String user) {
    return new CloudChanges(workspaces, user);
  }

  /** Gives the store a cloud if it has none. */
  public void start() throws IOException {
    workspaces.run(workspace -> workspace.read(catalog -> current(workspace, catalog)));
  }

  /** Saves what an earlier release or an interrupted command has left, if the store allows that. */
  private static CloudCatalog current(Workspace workspace, Catalog catalog) throws IOException {
    CloudCatalog cloud = workspace.cloud(catalog);
    if ((!cloud.exists() || cloud.start().hasUnsavedChanges())
        && tryToSave(workspace, CloudCatalog::start)) {
      return workspace.cloud(workspace.catalog());
    }
    return cloud;
  }

  /** A store that is read-only, full or damaged still serves its images. */
  private static boolean tryToSave(Workspace workspace, IoFunction<CloudCatalog, Object> change)
      throws IOException {
    try {
      workspace.changeCloud(change);
      return true;
    } catch (StoreException | CatalogException e) {
      DebugLog.ignored("cannot update the OpenStack images", e);
      return false;
    }
  }

  public Optional<CloudImage> find(String id) throws IOException {
    DamageMarks damage = workspaces.call(KnownDamage::of);
    return workspaces.call(workspace ->
        workspace.read(catalog -> {
          CloudCatalog cloud = current(workspace, catalog);
          return Optional.ofNullable(show(workspace, cloud, damage, cloud.start().image(id)));
        }));
  }

  public List<CloudImage> all() throws IOException {
    DamageMarks damage = workspaces.call(KnownDamage::of);
    return workspaces.call(workspace ->
        workspace.read(catalog -> {
          CloudCatalog cloud = current(workspace, catalog);
          CloudFiles files = cloud.start();
          Set<String> ids = files.ids();
          cache.keySet().retainAll(ids);
          List<CloudImage> all = new ArrayList<>();
          for (String id : ids) {
            CloudImage image = show(workspace, cloud, damage, cached(files, id));
            if (image != null) {
              all.add(image);
            }
          }
          return all;
        }));
  }

  private @Nullable GlanceImage cached(CloudFiles files, String id) throws IOException {
    if (files.hasUnsavedChanges()) {
      return files.image(id);
    }
    long stamp = files.stamp(id);
    Cached known = cache.get(id);
    if (known == null || known.stamp() != stamp) {
      known = new Cached(stamp, files.image(id));
      cache.put(id, known);
    }
    return known.record();
  }

  private static @Nullable CloudImage show(
      Workspace workspace, CloudCatalog cloud, DamageMarks damage, @Nullable GlanceImage record)
      throws IOException {
    CloudImage found = resolve(workspace, cloud, record);
    if (found != null && found.image().isLegacy()) {
      amend(workspace, found.image().id(), same -> same); // written by a server of release 0.6.0
    }
    if (found != null
        && found.version() != null
        && found.image().status().equals(GlanceImage.ACTIVE)
        && damage.versions().containsKey(found.version().id())) {
      GlanceImage killed = found.image().showing(Map.of("status", GlanceImage.KILLED));
      return new CloudImage(killed, found.stored(), found.version());
    }
    return found;
  }

  /** An image is {@code saving} only while the process that receives its data is alive. */
  static @Nullable CloudImage resolve(
      Workspace workspace, CloudCatalog cloud, @Nullable GlanceImage record) throws IOException {
    Upload upload = record == null ? null : record.upload();
    if (record == null || upload == null) {
      return cloud.resolve(record);
    }
    Coordination sessions = workspace.store().parts().coordination();
    boolean isAlive = sessions.live().containsKey(upload.session());
    if (isAlive && workspace.location().host() != null && sessions.hasDeadSessions()) {
      isAlive = sessions.sweep().containsKey(upload.session()); // a cluster lists them until then
    }
    return cloud.resolve(isAlive ? record.showing(Map.of("status", GlanceImage.SAVING)) : record);
  }

  /** Adds facts about an image's data to its record, if the store allows that. */
  public void amend(String id, UnaryOperator<GlanceImage> change) throws IOException {
    workspaces.run(workspace -> amend(workspace, id, change));
  }

  private static void amend(Workspace workspace, String id, UnaryOperator<GlanceImage> change)
      throws IOException {
    tryToSave(
        workspace,
        cloud -> {
          GlanceImage record = cloud.start().image(id);
          CloudImage found = cloud.resolve(record);
          if (record == null || found == null || found.version() == null) {
            return false;
          }
          if (record.isLegacy()) {
            cloud.attach(change.apply(record), found.version());
          } else {
            cloud.start().save(change.apply(record));
          }
          return true;
        });
  }

  /** Copies the images to a store that has received this store's versions. */
  public void copyTo(CloudImages other) throws IOException {
    CloudCopy copy =
        workspaces.call(
            workspace -> workspace.read(catalog -> new CloudCopy(workspace.cloud(catalog))));
    if (!copy.isEmpty()) {
      Set<Instant> differing = ZeroedFiles.copy(workspaces, other.workspaces);
      other.workspaces.run(workspace ->
          workspace.changeCloud(cloud -> {
            copy.addTo(cloud, differing);
            return true;
          }));
    }
  }
}
