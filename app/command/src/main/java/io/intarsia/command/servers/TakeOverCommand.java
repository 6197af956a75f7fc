package io.intarsia.command.servers;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.servers.NewerBackup.NewerBackupJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.vms.LeftBehind;
import io.intarsia.command.vms.LiveCommand.LiveJson;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import io.intarsia.live.LiveService.TakeOverRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

public final class TakeOverCommand extends LibraryCommand {
  private final Argument<String> live =
      parameter("LIVE", Converters::name, "The live image to move.");
  private final Argument<Boolean> force =
      flag(
          "--force",
          "Leave unflushed writes behind, although the other host could still commit them. If the"
              + " journal is damaged, resume from the last commit.");

  public TakeOverCommand(Intarsia program) {
    super(
        program,
        "Move a live image to this host from another host in the cluster.",
        "All disks of a VM move together, whichever of them you name.",
        "If the other host's node is running, it first commits the live image, and nothing is"
            + " lost.",
        "If that host has failed, the live image resumes with all of its flushed writes. Without a"
            + " journal, as with local durability, it resumes from its last commit; the command"
            + " says how old that is, and names a newer backup of the VM if there is one."
            + " Uncommitted changes also stay on the other host, in a renamed live image: for"
            + " example, vm1 on host2 becomes vm1-host2.");
    examples("intarsia --store cluster.toml takeover vm1");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    try (LiveService images = LiveService.of(library)) {
      List<LiveImage> before = images.list();
      LiveImage old = images.find(live.get());
      // Otherwise the other host commits its writes, or the takeover is refused.
      boolean mayLeaveWrites = force.get() || old.gone();
      try {
        images.takeOver(new TakeOverRequest(live.get(), force.get()));
      } catch (LibraryException e) {
        if (old.gone() && old.base() == null && old.committedAt() == null) {
          nameBackup(library, old, null); // nothing else is left of this disk
        }
        throw e;
      }
      List<LiveImage> after = images.list();
      LiveImage taken = images.find(live.get());
      boolean isReplayed = mayLeaveWrites && isReplayed(old, before, after);
      boolean isInDoubt = mayLeaveWrites && isAnyJournalInDoubt(old, before);
      reportMoves(old, mayLeaveWrites, isInDoubt, before, after);
      Instant state = mayLeaveWrites ? stateTime(library, taken) : null;
      print(
          taken,
          Objects.equals(old.host(), taken.host()),
          isReplayed,
          isInDoubt,
          state == null ? null : NewerBackup.age(state),
          mayLeaveWrites && (!isReplayed || isInDoubt) && old.mayHaveWrites()
              ? nameBackup(library, taken, state)
              : null);
    }
    return ExitStatus.DONE;
  }

  /** A replay deletes the journal. One that was skipped stays with the live image left behind. */
  private static boolean isReplayed(LiveImage old, List<LiveImage> before, List<LiveImage> after) {
    LiveImage kept = LeftBehind.find(old, before, after);
    return old.journalBytes() != null && kept != null && kept.journalBytes() == null;
  }

  /** A VM's disks are consistent only together, so a doubt about one holds for all. */
  private static boolean isAnyJournalInDoubt(LiveImage old, List<LiveImage> before) {
    return old.isJournalInDoubt()
        || before.stream()
            .anyMatch(disk -> old.otherDisks().contains(disk.name()) && disk.isJournalInDoubt());
  }

  /** Names the disks that have come along, and says what each has left on the other host. */
  private void reportMoves(
      LiveImage old,
      boolean mayLeaveWrites,
      boolean isInDoubt,
      List<LiveImage> before,
      List<LiveImage> after) {
    for (LiveImage disk : before) {
      boolean isOther = old.otherDisks().contains(disk.name());
      if (isOther) {
        program.note("'%s' belongs to the same VM, and is here too".formatted(disk.name()));
      }
      if (!isOther && !disk.name().equals(old.name())) {
        continue;
      }
      LiveImage kept = LeftBehind.find(disk, before, after);
      boolean isReplayed = mayLeaveWrites && isReplayed(disk, before, after);
      if (kept != null && isReplayed && isInDoubt) {
        program.note(
            ("the database has restarted or failed over since host %s confirmed the journal of"
                    + " '%s', which may therefore be incomplete; keep '%s' on that host, which may"
                    + " have the only copy of the last writes")
                .formatted(kept.host(), disk.name(), kept.name()));
      } else if (kept != null && isReplayed) {
        program.hint(
            "'%s' on host %s has no other flushed writes; you can discard it"
                .formatted(kept.name(), kept.host()));
      } else if (mayLeaveWrites || !disk.mayHaveWrites()) {
        LeftBehind.report(program, disk.name(), before, after);
      }
    }
  }

  /** When a live image had the contents of its base; null if that version is gone. */
  private static @Nullable Instant stateTime(LibraryServices library, LiveImage image) {
    String base = image.base();
    if (image.committedAt() != null || base == null) {
      return image.committedAt();
    }
    try {
      return Instant.parse(library.show(ImageReference.parse(base)).summary().created());
    } catch (IOException e) {
      DebugLog.ignored("cannot tell the age of a live image's base", e);
      return null;
    }
  }

  private @Nullable NewerBackup nameBackup(
      LibraryServices library, LiveImage image, @Nullable Instant state) {
    try {
      Instant since = Objects.requireNonNullElse(state, Instant.EPOCH);
      NewerBackup backup = NewerBackup.find(library, image.name(), image.base(), since);
      if (backup != null) {
        program.note(backup.advice(image.name()));
      }
      return backup;
    } catch (IOException e) {
      program.note("cannot look for a newer backup: " + e.getMessage());
      return null;
    }
  }

  private void print(
      LiveImage taken,
      boolean wasHere,
      boolean isReplayed,
      boolean isInDoubt,
      @Nullable Duration age,
      @Nullable NewerBackup backup)
      throws IOException {
    String state = taken.committedAt() != null ? "its last automatic commit" : taken.base();
    String resumed =
        (state == null ? "" : ", resuming from " + state)
            + (age == null ? "" : ", which is " + Durations.age(age) + " old");
    String replayed =
        isInDoubt ? ", from a journal that may be incomplete" : ", with its flushed writes";
    printReport(
        () ->
            new TakeoverJson(
                LiveJson.of(taken), age, backup == null ? null : backup.json(), isInDoubt),
        text ->
            text.line(
                taken.name()
                    + (wasHere ? ": ready on this host" : ": moved to this host")
                    + (isReplayed ? replayed : resumed)));
  }

  /// @param stateAgeSeconds the age of the last flush, commit or version that it resumes from; null
  ///   if that is unknown, or a running host has handed over all writes
  /// @param journalInDoubt whether the journal [may be incomplete](nodes.md#durability)
  private record TakeoverJson(
      LiveJson liveKeys,
      @Nullable Duration stateAgeSeconds,
      @Nullable NewerBackupJson newerBackup,
      boolean journalInDoubt) {}
}
