package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.AlertingWarning;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.live.MirrorClone;
import io.intarsia.library.live.MirrorClone.BaseState;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The versions of a store that this host's live images read through its mirrors. The store has no
 * record of those live images, so only protection keeps their bases.
 */
public final class MirrorBases {
  private static final String GUIDE = "; see docs/guides/mirror-in-place.md";

  private final LibraryServices library;
  private final List<MirrorClone> clones = new ArrayList<>();
  private final Set<String> foreignExports = new TreeSet<>();
  private boolean isMirror;

  /** The exports whose bases are safe in a local copy, and those whose copies do not fit. */
  private final Set<String> copied = new TreeSet<>();

  private final Set<String> tooLarge = new TreeSet<>();

  /** Finds the live images, except temporary ones. If the library is a mirror, only its own. */
  public MirrorBases(LibraryServices library, Map<String, String> environment) throws IOException {
    this.library = library;
    Map<Path, Set<String>> directories =
        MirrorDirectories.find(environment, MirrorDirectories.UNITS);
    Set<String> unfinished = new TreeSet<>();
    for (Path directory : directories.keySet()) {
      BaseCopyFiles.in(directory)
          .forEach((name, copy) -> {
            (copy.isComplete() ? copied : unfinished).add("live/" + name);
            if (copy.lacksSpace()) {
              tooLarge.add("live/" + name);
            }
          });
    }
    copied.removeAll(unfinished); // two mirrors may have live images of one name
    if (library.backups() instanceof StoredBackups(Workspaces store)) {
      isMirror = store.location().isMirror();
      for (Path directory : isMirror ? List.of(library.directory()) : own(store, directories)) {
        directories.remove(directory);
        LiveDirectory overlays = new LiveDirectory(directory);
        store.call(workspace -> MirrorClone.list(workspace, directory)).stream()
            .filter(clone -> !overlays.isTemporary(clone.live()))
            .forEach(clones::add);
      }
    }
    directories.values().forEach(foreignExports::addAll);
  }

  private static List<Path> own(Workspaces store, Map<Path, Set<String>> directories)
      throws IOException {
    if (directories.isEmpty()) {
      return List.of();
    }
    String prefix = MirrorDirectories.prefix(Store.header(store.location()).id());
    return directories.keySet().stream()
        .filter(directory -> String.valueOf(directory.getFileName()).startsWith(prefix))
        .toList();
  }

  /** Whether this host has no live image that this class could warn of. */
  public boolean isEmpty() {
    return clones.isEmpty() && foreignExports.isEmpty();
  }

  /**
   * Protects each base, and first undeletes it if necessary.
   *
   * @param exports the NBD exports of one VM, to warn of if their bases cannot be protected
   */
  public void protect(List<String> exports, Progress progress) throws IOException {
    Map<ImageReference, Boolean> isKept = new HashMap<>();
    for (MirrorClone clone : clones) {
      if (clone.state() != BaseState.UNKNOWN && !isKept.containsKey(clone.base())) {
        isKept.put(clone.base(), clone.state() == BaseState.PROTECTED || protect(clone, progress));
      }
      if ((clone.state() == BaseState.UNKNOWN || !isKept.getOrDefault(clone.base(), false))
          && exports.contains("live/" + clone.live().name())
          && !isCopied(clone)) {
        progress.note(lost(clone));
      }
    }
    for (String export : exports) {
      if (foreignExports.contains(export) && tooLarge.contains(export)) {
        progress.note(
            AlertingWarning.BASE_NOT_COPIED.with(
                "the disk %s is lost if the mirrored store removes it; free space for the mirror's local state, or move the disk to a file%s"
                    .formatted(export, GUIDE)));
      } else if (foreignExports.contains(export) && !copied.contains(export)) {
        progress.note(
            "the disk %s is a live image on a mirror, and this backup cannot protect its base; run 'intarsia protect' on that version in the mirrored store, or move the disk to a file"
                    .formatted(export)
                + GUIDE);
      }
    }
  }

  private boolean isCopied(MirrorClone clone) {
    return copied.contains("live/" + clone.live().name());
  }

  /** Returns false if the version's data has been freed. */
  private boolean protect(MirrorClone clone, Progress progress) throws IOException {
    RecoveryService recovery = library.recovery();
    boolean isRemoved = clone.state() == BaseState.REMOVED;
    try {
      if (isRemoved) {
        recovery.undelete(clone.base(), progress);
      }
    } catch (LibraryException e) {
      DebugLog.ignored("cannot undelete a base", e); // another backup may just have done it
    }
    try {
      recovery.setProtected(clone.base(), true);
    } catch (NoSuchVersionException e) {
      return false;
    }
    progress.note(
        "%s %s, because the live image %s reads it from a mirror; after moving the disk and discarding the live image, run 'intarsia unprotect %2$s'"
            .formatted(
                isRemoved ? "undeleted and protected" : "protected",
                clone.base(),
                clone.live().name()));
    return true;
  }

  /** A warning, with the remedy, for each live image whose base is in danger. */
  public List<String> dangers() {
    List<String> warnings = new ArrayList<>();
    for (MirrorClone clone : clones) {
      if (isCopied(clone)) {
        continue;
      }
      switch (clone.state()) {
        case PROTECTED -> {}
        case UNPROTECTED -> {
          if (!isMirror) { // a mirror's store may be lost, and then removes nothing
            warnings.add(
                "%s, which is not protected from removal; run 'intarsia protect %s'"
                    .formatted(subject(clone), clone.base()));
          }
        }
        case REMOVED ->
            warnings.add(
                "%s, which was removed; in the mirrored store, run 'intarsia undelete %s' and 'intarsia protect %2$s' before the next gc. If that fails, move the disk to a file, or restore the VM's newest backup%s"
                    .formatted(subject(clone), clone.base(), GUIDE));
        case UNKNOWN -> warnings.add(lost(clone));
      }
    }
    return warnings;
  }

  private static String lost(MirrorClone clone) {
    return subject(clone)
        + ", which this store no longer has; move the disk to a file before the mirror's next"
        + " update, or restore the VM's newest backup"
        + GUIDE;
  }

  private static String subject(MirrorClone clone) {
    return "the live image %s on a mirror needs its base %s"
        .formatted(clone.live().name(), clone.base());
  }

  /** The protected base of a live image, unless another one has it too. */
  public Optional<ImageReference> protectedOnlyFor(String name) {
    return clones.stream()
        .filter(clone -> clone.live().name().equals(name) && clone.state() == BaseState.PROTECTED)
        .map(MirrorClone::base)
        .filter(base -> clones.stream().filter(clone -> clone.base().equals(base)).count() == 1)
        .findFirst();
  }
}
