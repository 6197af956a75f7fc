package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.SpaceLeft;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Brings a mirror up to date, while other commands use the store.
 *
 * @param mayStartAgain whether to start a new mirror where an earlier one has vanished
 */
public record Mirror(Workspace workspace, Remote remote, boolean mayStartAgain, Progress progress) {
  private static final int MAX_ATTEMPTS = 3;

  private record Updated(MirrorUpdate update, MirrorResult result) {}

  public MirrorResult update() throws IOException {
    return updateAndVerify(0);
  }

  /**
   * @param percent the share of the mirror to download and compare afterwards; 0 for none
   */
  public MirrorResult updateAndVerify(double percent) throws IOException {
    workspace.requireWritable();
    LocalDisks.requireUnchangedName(workspace.directory());
    Path lock = workspace.directory().resolve("locks/mirror");
    try (FileChannel held =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (held.tryLock() == null) {
        throw new LibraryException("another 'intarsia mirror' is running on this store");
      }
      StatusKeeper status = new StatusKeeper(workspace, Remote.statusName(remote.path()));
      try {
        return run(percent, status);
      } catch (IOException e) {
        if (e instanceof Claim.LostException) {
          status.refused();
        }
        IOException failure =
            status.withDamage(e instanceof DamagedException damage ? needsRepair(damage) : e);
        status.failed(failure);
        throw failure;
      } finally {
        remote.disconnect();
        // A mistyped destination is not worth remembering.
        if (status.hasStatus() || known().contains(remote.path())) {
          status.save(progress);
        }
        FileTrees.delete(scratch());
      }
    } catch (DamagedException e) {
      throw needsRepair(e);
    }
  }

  /**
   * Fails if an update would refuse the destination, or could not write to it. It records nothing,
   * and takes no lock that would make a concurrent update fail.
   */
  public void probe() throws IOException {
    workspace.requireWritable();
    LocalDisks.requireUnchangedName(workspace.directory());
    Path scratch = workspace.directory().resolve("tmp/probe-" + UUID.randomUUID());
    try {
      Snapshot snapshot = Snapshot.forProbe(workspace.store(), scratch.resolve("own"));
      MirrorState state = examine(snapshot, scratch.resolve("theirs"), /* isBrief= */ false);
      new Ancestry(workspace.store(), state).require();
      checkDisk(state.isMirror());
      switch (remote.disks().spaceLeft()) {
        case NONE -> throw new LibraryException("the file system of " + remote + " is full");
        case LOW -> progress.note(SpaceLeft.WARNING);
        case ENOUGH -> {}
      }
      WriteProbe.run(remote, scratch);
    } finally {
      remote.disconnect();
      FileTrees.delete(scratch);
    }
  }

  private static LibraryException needsRepair(DamagedException damage) {
    return MirrorUpdate.needsRepair(damage.file(), String.valueOf(damage.getMessage()));
  }

  private MirrorResult run(double percent, StatusKeeper status) throws IOException {
    for (int attempt = 1; ; attempt++) {
      FileTrees.delete(scratch());
      Store store = workspace.store();
      store.requireIntact();
      Instant taken = Instant.now();
      Snapshot snapshot = Snapshot.take(store, scratch().resolve("own"));
      try {
        // A copy that equals the store's pack is intact only if that pack is.
        List<String> sampled =
            percent == 0
                ? List.of()
                : status.nextSample(percent).select(snapshot.packs().keySet(), _ -> false);
        Updated updated = update(snapshot, sampled, status);
        status.updated(snapshot, taken, updated.update(), updated.result());
        return percent == 0 ? updated.result() : verify(snapshot, updated, percent, status);
      } catch (MirrorUpdate.PackReplacedException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
        DebugLog.retry("a pack was replaced during the upload", e);
        progress.note(e.getMessage() + "; starting again");
        store.parts().coordination().lock(Coordination.Lock.GC).close(); // awaits re-encryption
        workspace.reopenStore();
      }
    }
  }

  private Updated update(Snapshot snapshot, List<String> sampledPacks, StatusKeeper status)
      throws IOException {
    // A store that is refused must neither write to the destination nor disturb its writer.
    MirrorState first = examine(snapshot, scratch().resolve("theirs"), /* isBrief= */ true);
    try {
      new Ancestry(workspace.store(), first).require();
      checkDisk(first.isMirror());
    } catch (LibraryException e) {
      status.refused();
      throw e;
    }
    status.accepted(first.finishedRecord(), progress);
    if (first.isMirror()) {
      known().add(remote.path());
    }
    RemoteWriter.deleteFreedLeftovers(first);
    try (Claim claim = new Claim(remote, scratch())) {
      List<Deletion> begun = claim.take();
      try {
        return update(snapshot, sampledPacks, status, claim, begun);
      } catch (LibraryException e) {
        throw claim.explain(e);
      }
    }
  }

  private Updated update(
      Snapshot snapshot,
      List<String> sampledPacks,
      StatusKeeper status,
      Claim claim,
      List<Deletion> begun)
      throws IOException {
    MirrorState before = examine(snapshot, scratch().resolve("theirs"), /* isBrief= */ false);
    Ancestry ancestry = new Ancestry(workspace.store(), before);
    try {
      ancestry.require();
    } catch (LibraryException e) {
      status.refused();
      throw e;
    }
    for (Deletion deletion : begun) {
      deletion.requireUnneeded(snapshot, remote);
    }
    MirrorDamage damage = new MirrorDamage(workspace.store(), before, status.wasComplete());
    List<String> absent = Layout.select(snapshot.packs().keySet(), pack -> !before.has(pack));
    MirrorUpdate update = new MirrorUpdate(workspace, before, claim, damage, progress);
    MirrorResult result;
    try {
      result = update.run(ancestry, status.damaged(), sampledPacks, begun);
    } catch (LibraryException | RuntimeException e) {
      if (!absent.isEmpty() && !damage.among(absent).isEmpty()) {
        status.refused(); // the mirror has lost packs, which may still be missing
      }
      throw e;
    }
    status.forgetReplaced(result);
    known().add(remote.path());
    return new Updated(update, result);
  }

  private MirrorState examine(Snapshot snapshot, Path samples, boolean isBrief) throws IOException {
    FileTrees.delete(samples);
    DirectoryOwner.createDirectories(samples);
    MirrorState state = new MirrorState(remote, snapshot, samples, isBrief);
    remote.disks().requireUnchangedNames();
    remote.disks().requireNoLinks();
    return state;
  }

  /** An empty mount point looks like any other empty directory. */
  private void checkDisk(boolean isMirror) throws IOException {
    if (!isMirror && !known().contains(remote.path())) {
      PlainMirrors.require(workspace, remote);
    }
    Path unmounted = remote.disks().unusedMountPoint(Path.of("/etc/fstab"));
    if (isMirror) {
      if (unmounted != null) {
        progress.note(
            "%s is in /etc/fstab but is not mounted, so the mirror %s is not on that disk"
                .formatted(unmounted, remote));
      }
    } else if (known().contains(remote.path()) && !mayStartAgain) {
      throw new LibraryException(
          "the mirror in %s is gone; check that its disk is mounted. To start a new mirror there, run 'intarsia --store %s mirror --new %1$s'"
              .formatted(remote, workspace.directory()));
    } else if (unmounted != null) {
      throw new LibraryException(
          "%s is in /etc/fstab but is not mounted; mount it before you start a mirror in %s"
              .formatted(unmounted, remote));
    } else if (remote.disks().contain(workspace.directory())) {
      progress.note(
          "the new mirror %s is on the store's own file system, so one disk failure loses both; is its disk mounted, or did you mean an rclone remote, as in NAME:PATH?"
              .formatted(remote));
    } else if (remote.disks().contain(Path.of("/"))) {
      progress.note(
          "the new mirror %s is on the root file system; is its disk mounted?".formatted(remote));
    }
  }

  /** A difference may be the store's fault. A second update finds out before it replaces a file. */
  private MirrorResult verify(
      Snapshot snapshot, Updated updated, double percent, StatusKeeper status) throws IOException {
    status.save(progress); // the update counts, however long this takes
    MirrorSample sample = status.beginCheck(percent);
    MirrorSample.Findings found =
        sample.compare(remote, snapshot, updated.update(), workspace.directory(), progress);
    MirrorResult result =
        updated
            .result()
            .plus(new MirrorResult(0, 0, 0, false, List.of(), found.files(), found.bytes()));
    // These can be replaced only once the store has been repaired.
    List<String> damagedInBoth = Layout.select(found.same(), updated.update()::isDamagedInStore);
    if (!damagedInBoth.isEmpty()) {
      status.foundDamage(damagedInBoth);
    }
    if (!found.different().isEmpty()) {
      status.foundDamage(found.different());
      status.save(progress); // in case the process is killed
      result = result.plus(update(snapshot, List.of(), status).result());
    }
    status.checked(sample, result);
    return result;
  }

  private KnownMirrors known() {
    return new KnownMirrors(workspace.directory());
  }

  private Path scratch() {
    return workspace.directory().resolve("tmp/mirroring");
  }
}
