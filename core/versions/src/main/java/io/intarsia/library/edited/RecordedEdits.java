package io.intarsia.library.edited;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.Parents;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and passes on the {@link EditedFiles} of versions. For a record without them, as those of
 * earlier releases are, it makes up for the recording from the versions that still exist.
 */
public record RecordedEdits(Workspace workspace, Catalog catalog) {
  private static final int MAX_UNRECORDED = 1000;

  /** The version may have been removed. */
  public EditedFiles of(VersionId id) throws IOException {
    EditedFiles all = EditedFiles.NONE;
    Set<VersionId> seen = new HashSet<>();
    Deque<VersionId> queue = new ArrayDeque<>(List.of(id));
    while (!queue.isEmpty() && seen.size() < MAX_UNRECORDED) {
      VersionId next = queue.remove();
      Version version = seen.add(next) ? catalog.version(next) : null;
      if (version != null) {
        all = all.and(own(version, queue));
      }
    }
    return all;
  }

  /** Adds to {@code inputs} the versions whose edits are not part of the result. */
  private EditedFiles own(Version version, Deque<VersionId> inputs) throws IOException {
    VersionRecord entry = workspace.decodedRecord(catalog, version.recordNumber());
    EditedFiles recorded = recorded(entry);
    VersionId parent = new Parents(catalog).of(version);
    boolean isBackup = VersionTrust.orUnknown(entry.trust()).source() == VersionTrust.Source.BACKUP;
    if (recorded != null || parent == null || isBackup) {
      return recorded == null ? EditedFiles.NONE : recorded;
    }
    VersionId id = version.id();
    inputs.add(parent);
    if (parent.imageId() != id.imageId() && id.number() > 1) {
      inputs.add(new VersionId(id.imageId(), id.number() - 1)); // what was rebased
    }
    try {
      LinuxTree tree = tree(id);
      return tree == null ? EditedFiles.NONE : step(parent, tree, catalog.status(id).patchStep());
    } catch (LibraryException | DamagedException | MissingChunkException e) {
      DebugLog.ignored("a damaged earlier version counts as removed", e);
      return EditedFiles.NONE;
    }
  }

  /** A pushed version brings its sender's value. */
  private static @Nullable EditedFiles recorded(VersionRecord entry) {
    try {
      return entry.fields().get(EditedFiles.FIELD);
    } catch (InvalidObjectException e) {
      DebugLog.ignored("the edited files of a version are malformed", e);
      return null;
    }
  }

  /**
   * Adds the field to those of a new version. It gets none if it has neither dpkg nor rpm, or if
   * the store is damaged, which must not stop a check-in.
   *
   * @param source the version whose disk was changed; in a rebase, it is not the parent
   */
  public TaggedFields addTo(
      TaggedFields fields,
      Fingerprint manifest,
      @Nullable VersionId parent,
      @Nullable VersionId source,
      @Nullable PatchStep step)
      throws IOException {
    try {
      LinuxTree tree = parent == null ? null : LinuxTree.open(workspace, manifest);
      if (parent == null || tree == null) {
        return fields;
      }
      EditedFiles more =
          source == null || haveSameDisks(source, parent) ? step(parent, tree, step) : of(source);
      return fields.with(EditedFiles.FIELD, of(parent).and(more));
    } catch (LibraryException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      DebugLog.ignored("cannot find the edited files of a new version", e);
      return fields;
    }
  }

  private boolean haveSameDisks(VersionId one, VersionId other) throws IOException {
    Version a = catalog.version(one);
    Version b = catalog.version(other);
    return a != null && b != null && Arrays.equals(a.manifest(), b.manifest());
  }

  /** Of the steps of {@code patch}, only the user's command is an edit. */
  private EditedFiles step(VersionId parent, LinuxTree after, @Nullable PatchStep step)
      throws IOException {
    LinuxTree before = step != null && step.kind() != PatchStep.Kind.UPGRADE ? null : tree(parent);
    return before == null || (step != null && !before.hasSamePackages(after))
        ? EditedFiles.NONE
        : EditFinder.between(before, after);
  }

  private @Nullable LinuxTree tree(VersionId id) throws IOException {
    Version version = catalog.version(id);
    return version != null && version.present() && workspace.readable(catalog).contains(id)
        ? LinuxTree.open(workspace, Fingerprint.read(version.manifest(), 0))
        : null;
  }
}
