package io.intarsia.library.maintenance;

import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.Paths;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredFileSystems;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.TreePath;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds where a version needs lost data, as file paths or otherwise disk offsets. It reads only the
 * objects that lead to lost data.
 */
final class VersionLoss {
  private final ObjectSource objects;
  private final LossWalk walk;
  private final LocationCollector locations;
  private final Set<Fingerprint> lost = new HashSet<>();

  VersionLoss(ObjectSource objects, LossWalk walk, LocationCollector locations) {
    this.objects = objects;
    this.walk = walk;
    this.locations = locations;
  }

  /** Collects a version's affected locations, and returns its number of lost items. */
  int find(Fingerprint manifest) throws IOException {
    lost.addAll(walk.lostBelow(manifest));
    lost.forEach(locations::addVersion);
    try {
      StoredImage image = StoredImage.of(objects, manifest);
      for (StoredPlace place : image.places()) {
        files(place.name(), place.fileSystem());
      }
      files(StoredFileSystems.ATTACHMENTS, image.attachments());
      for (StoredDisk disk : image.disks()) {
        blocks(image, disk);
      }
    } catch (StoreException e) {
      // a manifest is lost, so the locations are unknown
    }
    for (Fingerprint each : lost) {
      if (!locations.hasLocation(each)) {
        locations.addLocation(each, null, null, null);
      }
    }
    return lost.size();
  }

  private void files(String partition, @Nullable FileSystemManifest fileSystem) throws IOException {
    if (fileSystem == null) {
      return;
    }
    for (Fingerprint links : fileSystem.hardLinks()) {
      if (walk.isAffected(links)) {
        locations.addLocation(links, partition, null, null);
      }
    }
    ArrayDeque<TreePath> todo = new ArrayDeque<>();
    todo.push(new TreePath(new byte[] {'/'}, fileSystem.root()));
    while (!todo.isEmpty()) {
      directory(partition, todo.pop(), todo);
    }
  }

  private void directory(String partition, TreePath directory, ArrayDeque<TreePath> todo)
      throws IOException {
    Fingerprint id = directory.entry().requireDirectory();
    if (!walk.isAffected(id)) {
      return;
    }
    if (walk.lostObjects().contains(id)) {
      locations.addLocation(id, partition, directory.path(), null);
    }
    try {
      DirectoryObject.read(
          objects,
          id,
          entry -> {
            switch (entry.type()) {
              case DIRECTORY -> {
                if (walk.isAffected(entry.requireDirectory())) {
                  todo.push(new TreePath(Paths.child(directory.path(), entry.name()), entry));
                }
              }
              case FILE -> file(partition, directory.path(), entry);
              default -> {}
            }
          });
    } catch (StoreException e) {
      Fingerprint piece = chunk(e);
      if (piece != null && !piece.equals(id)) {
        locations.addLocation(piece, partition, directory.path(), null);
      }
    }
  }

  private void file(String partition, byte[] directory, DirectoryEntry file) throws IOException {
    ContentId content = file.content();
    Fingerprint id = content.fingerprint();
    if (id == null || !walk.isAffected(id)) {
      return;
    }
    byte[] path = Paths.child(directory, file.name());
    if (content.kind() == ContentId.Kind.CHUNK) {
      locations.addLocation(id, partition, path, null);
    } else {
      for (Fingerprint each : walk.lostBelow(id)) {
        locations.addLocation(each, partition, path, null);
      }
    }
  }

  /** Finds the disk offsets of the lost data that belongs to no file. */
  private void blocks(StoredImage image, StoredDisk disk) throws IOException {
    if (!walk.isAffected(disk.id()) || allHaveLocations(lost)) {
      return;
    }
    BlockMap map = disk.manifest().blockMap(objects);
    long pos = map.nextStored(0);
    while (pos < map.diskSize()) {
      long at = pos;
      try {
        map.visitChunks(
            pos,
            pos + 1,
            (offset, chunk, from, length) -> block(image, disk, chunk, offset - from));
      } catch (StoreException e) {
        Fingerprint object = chunk(e);
        if (object != null) {
          block(image, disk, object, at);
        }
      }
      pos = map.nextStored(pos + BlockMap.SEGMENT_BYTES);
    }
  }

  private boolean allHaveLocations(Set<Fingerprint> needed) {
    return needed.stream().allMatch(locations::hasLocation);
  }

  private void block(StoredImage image, StoredDisk disk, Fingerprint chunk, long offset) {
    if (lost.contains(chunk) && !locations.hasLocation(chunk)) {
      locations.addLocation(chunk, partition(image.places(), disk.number(), offset), null, offset);
    }
  }

  private static @Nullable String partition(List<StoredPlace> places, int disk, long offset) {
    for (StoredPlace place : places) {
      Long start = place.offset();
      if (place.disk() == disk
          && start != null
          && start <= offset
          && offset - start < place.length()) {
        return place.name();
      }
    }
    return null;
  }

  /** The chunk or object that an error concerns, if any. */
  private static @Nullable Fingerprint chunk(StoreException problem) {
    return switch (problem) {
      case DamagedException damaged -> damaged.chunk();
      case MissingChunkException missing -> missing.fingerprint();
      default -> null;
    };
  }
}
