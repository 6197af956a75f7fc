package io.intarsia.library.service;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Futures;
import io.intarsia.catalog.Root;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.spare.SpareCopies;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * A second copy of each version's manifests, outside the packs. Manifests contain the readers'
 * versions and messages, so a later release cannot regenerate them from the disk as it can
 * directories and block maps. Specified in docs/internals/formats/service.md.
 */
public final class ManifestCopies {
  private static final String FOLDER = "manifests/";
  private static final int FORMAT = 1;

  /** Leaves room for Base64 within the size limit of a service file. */
  private static final int MAX_BYTES = ServiceFiles.MAX_BYTES / 2;

  /** In a cluster, each copy takes a round trip to the database. */
  private static final int PARALLEL_QUERIES = 4;

  private ManifestCopies() {}

  /**
   * Writes the copy of a committed version. A failure is ignored, because the version is complete
   * without the copy, and the next verification adds it.
   */
  public static void save(Workspace workspace, Fingerprint manifest) {
    try {
      if (!isWritable(workspace)) {
        return;
      }
      if (ServiceFiles.read(workspace, name(manifest)) != null) {
        new SpareCopies(workspace.store()).updateOnce(); // as writing the copy would
      } else {
        write(workspace, manifest);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot copy a manifest", e);
      return;
    }
  }

  private static boolean isWritable(Workspace workspace) {
    return workspace.isWritable() && !workspace.location().isMirror();
  }

  /** Adds the missing copies of these versions, if the store can be written. */
  public static void addMissing(Workspace workspace, List<Root> roots) throws IOException {
    if (!isWritable(workspace)) {
      return;
    }
    Set<String> present = new HashSet<>(ServiceFiles.list(workspace, FOLDER));
    try {
      for (Root root : roots) {
        Fingerprint manifest = Fingerprint.read(root.manifest(), 0);
        if (present.add(name(manifest))) {
          write(workspace, manifest);
        }
      }
    } catch (IOException e) {
      return; // the store is full or accepts no writes, so the remaining copies would fail too
    }
  }

  /** The objects in a version's copy, by fingerprint; none if the copy is missing or damaged. */
  public static Map<Fingerprint, StoredObject> read(Workspace workspace, Fingerprint manifest)
      throws IOException {
    try {
      String text = ServiceFiles.read(workspace, name(manifest));
      return text == null ? Map.of() : decode(text, workspace.store().fingerprints());
    } catch (StoreException | IllegalArgumentException e) {
      return Map.of();
    }
  }

  /** The manifests that have a copy. */
  public static List<Fingerprint> manifests(Workspace workspace) throws IOException {
    return list(workspace).stream()
        .map(name -> Fingerprint.read(HexFormat.of().parseHex(name.substring(FOLDER.length())), 0))
        .toList();
  }

  /** Reads all copies, and returns the error of each damaged one. */
  public static List<DamagedException> findDamaged(Workspace workspace) throws IOException {
    return List.copyOf(damagedByName(workspace).values());
  }

  /** Deletes the damaged copies, so that they can be added again. Returns their files. */
  public static List<String> deleteDamaged(Workspace workspace) throws IOException {
    List<String> files = new ArrayList<>();
    for (Map.Entry<String, DamagedException> damaged : damagedByName(workspace).entrySet()) {
      ServiceFiles.changeOrBeginAnew(workspace, damaged.getKey(), _ -> null);
      files.add(damaged.getValue().file());
    }
    return files;
  }

  /**
   * Deletes the copies of versions that were removed or have a new manifest, unless gc has kept
   * them.
   */
  public static void deleteUnused(Workspace workspace, Set<Fingerprint> kept) throws IOException {
    // List first: a copy is written after its record, so the catalog then knows its version.
    Set<String> unused = new HashSet<>(list(workspace));
    for (Root root : workspace.caughtUp(workspace.records()).roots()) {
      unused.remove(name(Fingerprint.read(root.manifest(), 0)));
    }
    kept.forEach(manifest -> unused.remove(name(manifest)));
    for (String name : unused) {
      ServiceFiles.changeOrBeginAnew(workspace, name, _ -> null);
    }
  }

  private static Map<String, DamagedException> damagedByName(Workspace workspace)
      throws IOException {
    Map<String, DamagedException> damaged = new ConcurrentSkipListMap<>();
    ServiceStore files = ServiceStore.of(workspace.store());
    Futures.forEach(
        list(workspace),
        workspace.location().host() == null ? 1 : PARALLEL_QUERIES,
        name -> {
          try {
            files.read(ServicePaths.of(name));
          } catch (DamagedException e) {
            damaged.put(name, e);
          }
        });
    return damaged;
  }

  /** Ignores foreign files, such as an editor's backups. */
  private static List<String> list(Workspace workspace) throws IOException {
    return ServiceFiles.list(workspace, FOLDER).stream()
        .filter(name -> name.matches(FOLDER + "[0-9a-f]{64}"))
        .toList();
  }

  private static String name(Fingerprint manifest) {
    return FOLDER + manifest.toHex();
  }

  private static void write(Workspace workspace, Fingerprint manifest) throws IOException {
    String text = encode(workspace.objects(), manifest);
    if (text != null) {
      ServiceFiles.changeOrBeginAnew(workspace, name(manifest), _ -> text);
    }
  }

  /** Null if a manifest is lost, or if the copy would be too large. */
  private static @Nullable String encode(ObjectSource objects, Fingerprint manifest)
      throws IOException {
    Map<Fingerprint, StoredObject> copied = new LinkedHashMap<>();
    try {
      collect(objects, manifest, copied);
    } catch (StoreException e) {
      return null;
    }
    BodyWriter body = new BodyWriter().varint(FORMAT);
    copied.values().forEach(object -> body.bytes(object.encode()));
    byte[] bytes = body.toByteArray();
    return bytes.length > MAX_BYTES ? null : '"' + Base64.getEncoder().encodeToString(bytes) + '"';
  }

  private static void collect(
      ObjectSource objects, Fingerprint manifest, Map<Fingerprint, StoredObject> copied)
      throws IOException {
    ImageManifest image = ImageManifest.get(objects, manifest);
    List<Fingerprint> manifests = new ArrayList<>(List.of(manifest));
    manifests.addAll(objects.get(manifest).objectRefs());
    manifests.remove(image.file()); // the recipe is no manifest
    for (Fingerprint disk : image.disks()) {
      DiskManifest.get(objects, disk).partitions().stream()
          .map(DiskManifest.PartitionEntry::fileSystem)
          .filter(Objects::nonNull)
          .forEach(manifests::add);
    }
    for (Fingerprint each : manifests) {
      copied.put(each, objects.get(each));
    }
    // No disk contains the attachments, so their directory could not be regenerated either.
    Deque<Fingerprint> attached = new ArrayDeque<>();
    if (image.attachments() != null) {
      attached.addAll(objects.get(image.attachments()).objectRefs());
    }
    while (!attached.isEmpty()) {
      Fingerprint next = attached.pop();
      StoredObject object = objects.get(next);
      if (copied.put(next, object) == null) {
        attached.addAll(object.objectRefs());
      }
    }
  }

  /** Computes each fingerprint from the bytes, so a wrong copy cannot supply a wrong object. */
  private static Map<Fingerprint, StoredObject> decode(String text, Fingerprints fingerprints)
      throws InvalidObjectException {
    BodyReader body = new BodyReader(Base64.getDecoder().decode(text.replace("\"", "")));
    Map<Fingerprint, StoredObject> objects = new HashMap<>();
    if (body.u8() == FORMAT) {
      while (body.remaining() > 0) {
        byte[] encoded = body.bytes(MAX_BYTES);
        StoredObject object = StoredObject.decode(encoded);
        objects.put(fingerprints.ofObject(encoded, 0, object.identityLength(encoded)), object);
      }
    }
    return objects;
  }
}
