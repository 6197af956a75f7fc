package io.intarsia.library.repair;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.repair.Restoration;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Repairs damaged versions with the data of a version that has just been stored. */
public final class AutomaticRepair {
  private AutomaticRepair() {}

  /**
   * @param notes messages for the user
   * @param damaged the versions that were known to be damaged, including those now repaired
   */
  public record Result(List<String> notes, Set<VersionId> damaged) {
    /** Whether there was damage that a user who has added to an image may learn of. */
    public boolean concerns(Workspace workspace, String image) {
      if (damaged.isEmpty() || workspace.permissions().seesAll()) {
        return !damaged.isEmpty();
      }
      try {
        Image own = workspace.catalog().image(image);
        return own != null && damaged.stream().anyMatch(each -> each.imageId() == own.id());
      } catch (IOException e) {
        DebugLog.ignored("cannot tell whether the new version repairs others", e);
        return false; // the new version is committed, so its check-in must not fail
      }
    }
  }

  /**
   * Repairs what it can. Reads only the damage marks if the store has no known damage.
   *
   * @param manifest of the new version, which is committed: an error here only adds a note
   */
  public static Result run(Workspace workspace, Fingerprint manifest) {
    List<String> notes = new ArrayList<>();
    Set<VersionId> found = new HashSet<>();
    try {
      Set<VersionId> before =
          DamageMarks.read(workspace.location(), workspace.keys()).versions().keySet();
      found.addAll(before);
      Set<VersionId> after =
          Quarantine.resolve(
                  workspace,
                  (own, restoration, damaged) -> search(own, restoration, damaged, manifest))
              .versions()
              .keySet();
      found.addAll(after);
      if (!after.containsAll(before)) {
        notes.add("damaged earlier versions were repaired with data from the new version");
      }
      if (!after.isEmpty()) {
        notes.add("the store has damaged versions; run 'intarsia verify' to list them");
      }
    } catch (IOException e) {
      notes.add("cannot repair damaged versions: " + e.getMessage() + "; run 'intarsia repair'");
    }
    // The notes may concern images that the user has no permission to see.
    return new Result(workspace.permissions().seesAll() ? notes : List.of(), found);
  }

  /**
   * Most lost chunks have already been stored again. Those that the new version has split
   * differently are looked for at the offsets that they have in damaged versions with disks of the
   * same size.
   */
  private static void search(
      Workspace workspace, Restoration restoration, List<Root> damaged, Fingerprint manifest)
      throws IOException {
    Store store = workspace.store();
    List<ByteSource> disks = new ArrayList<>();
    for (StoredDisk disk : StoredImage.of(workspace.objects(), manifest).disks()) {
      disks.add(disk.open(disk.name(), store.reader()));
    }
    long size = disks.stream().mapToLong(ByteSource::size).sum();
    LossWalk walk = restoration.walk(_ -> null);
    List<Fingerprint> similar = new ArrayList<>();
    for (Root root : damaged) {
      Version version = workspace.catalog().version(root.id());
      Fingerprint other = Fingerprint.read(root.manifest(), 0);
      if (version != null && version.sizes().virtualBytes() == size && walk.walk(other)) {
        similar.add(other);
      }
    }
    Set<Fingerprint> missing = new HashSet<>(walk.lostChunks());
    missing.addAll(restoration.missingBases(walk.lostChunks()));
    OffsetSearch places =
        new OffsetSearch(
            workspace.objects(), new MissingChunks(restoration, store.fingerprints(), missing));
    for (Fingerprint other : similar) {
      places.addOffsets(other);
    }
    places.search(disks);
    restoration.salvageDependents();
  }
}
