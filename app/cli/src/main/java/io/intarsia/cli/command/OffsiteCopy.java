package io.intarsia.cli.command;

import io.intarsia.bytes.RateLimit;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.history.Retention;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.MirroredImage.Entry;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.library.transfer.PushResult;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.remote.client.Retries;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;

/** {@code push --backups}, which only needs permission to add versions at the destination. */
record OffsiteCopy(Library from, Library to, RateLimit limit, Progress progress) {

  /** Returns whether every VM was copied. A VM that fails does not stop the others. */
  boolean run(String address, Retention retention, PushAll.Listener listener) throws IOException {
    List<BackupStatus> vms = from.backups().list();
    if (vms.isEmpty()) {
      progress.note("no VM has been backed up to this store, so there is nothing to push");
    }
    boolean complete = true;
    for (BackupStatus vm : vms) {
      GoodBackup good = vm.lastGood();
      if (good == null) {
        progress.note(vm.vm() + " has no good backup to push");
        continue;
      }
      try {
        push(good, listener);
        new BackupCheck(Kind.OFFSITE, good.version(), good.time(), Outcome.PASSED, address, null)
            .recordIn(from.backups(), good.image(), progress);
        if (!retention.equals(Retention.NOTHING)) {
          to.removeAllBut(good.image(), retention, false);
        }
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        progress.note(vm.vm() + ": " + e.getMessage());
        complete = false;
      }
    }
    return complete;
  }

  /** Skips backups older than the destination's newest, which its retention may have removed. */
  private void push(GoodBackup good, PushAll.Listener listener) throws IOException {
    List<Entry> there = versions(to, good.image());
    for (Entry each : versions(from, good.image())) {
      boolean isNew = there.stream().allMatch(other -> other.created().isBefore(each.created()));
      if (isNew && !each.damaged() && each.number() < good.version()) {
        listener.sent(send(new ImageReference(good.image(), each.number())));
      }
    }
    listener.sent(send(new ImageReference(good.image(), good.version())));
  }

  private PushResult send(ImageReference version) throws IOException {
    PushVersion push = new PushVersion(from.transfer(), to.transfer(), progress, limit);
    return Retries.whileBroken(() -> push.run(version, null));
  }

  private static List<Entry> versions(Library store, String image) throws IOException {
    return store.transfer().images().stream()
        .filter(each -> each.name().equals(image))
        .flatMap(each -> each.versions().stream())
        .toList();
  }
}
