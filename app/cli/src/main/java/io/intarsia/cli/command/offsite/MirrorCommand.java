package io.intarsia.cli.command.offsite;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.VerifyReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.directory.DirectoryMaintenance;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.MirroredRuns;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.mirror.RestoredMirror;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.live.LiveSnapshots;
import io.intarsia.mirror.Mirror;
import io.intarsia.mirror.MirrorRestore;
import io.intarsia.mirror.MirrorResult;
import io.intarsia.mirror.Rclone;
import io.intarsia.mirror.Remote;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

/** {@code intarsia mirror}, which copies the store's files to an rclone remote, and back. */
public final class MirrorCommand extends LibraryCommand {
  private final Argument<String> path =
      parameter(
          "REMOTE",
          text -> text,
          "The mirror: a path on an rclone remote, such as s3:bucket/images, or a directory.");
  private final Argument<Boolean> restore =
      flag(
          "--restore",
          "Download the mirror into the store's directory, which must be empty or missing, and"
              + " verify it.");
  private final Argument<Boolean> startAgain =
      flag("--new", "Start a new mirror where an earlier one is gone, such as on another disk.");
  private final Argument<Double> sample =
      option(
          described(
                  "--verify",
                  "P",
                  "After the update, download P percent of the mirror (such as 5 or 5%), compare it"
                      + " with the store, and replace damaged files.",
                  "Each run reads a different sample, so twenty runs at 5% cover everything. If the"
                      + " mirror was damaged, the exit status is 3.")
              .converters(Converters.percentage(100)));
  private final Argument<RateLimit> limit = rateOption("Transfer");
  private final Argument<Boolean> probe =
      flag(
          OptionSpec.builder("--probe")
              .hidden(true)
              .description("Only check the destination, for 'nightly --test'."));
  private final long startNanos = System.nanoTime();
  private @Nullable MirrorResult restored;

  /** Read only once, because it may come from a prompt or a pipe. */
  public MirrorCommand(Intarsia program) {
    super(
        program,
        "Copy the store to object storage with rclone, or restore it.",
        "The first run needs an empty destination. Later runs upload what is new, and delete what"
            + " 'intarsia gc' has freed. Live images and the live directory are included. An"
            + " encrypted store stays encrypted. Backups and other commands can run at the same"
            + " time.",
        "The command refuses the mirror of another store, and a mirror that has changes which this"
            + " store lacks. If the store is damaged, the mirror keeps its intact copies, and the"
            + " exit status is 3.",
        "To resume an interrupted run, start it again.");
    examples(
        "intarsia mirror s3:bucket/images",
        "intarsia mirror s3:bucket/images --verify 5%",
        "intarsia mirror /mnt/usb/images --limit-rate 20MB",
        "intarsia --store /srv/images mirror --restore s3:bucket/images");
  }

  @Override
  protected void check() throws LibraryException {
    refuseIf(path.get().isBlank(), "REMOTE must not be empty");
    refuseIf(
        path.get().matches("(?i)\\w+://.*"),
        "REMOTE must be an rclone path, such as s3:bucket/images, not a URL; to copy to another"
            + " store, use 'intarsia push --all'");
    refuseIf(
        program.stores().server() != null || program.stores().isCluster(),
        "mirror needs a store in a local directory; for a server, run it there with --store DIR,"
            + " and for a cluster, see docs/guides/backup-store.md");
    refuseIf(restore.get() && startAgain.get(), "--new cannot be combined with --restore");
    refuseIf(
        restore.get() && verifies(),
        "--verify cannot be combined with --restore, which verifies everything");
    boolean isLocal = Remote.isLocal(path.get());
    if (isLocal && !Files.isDirectory(Path.of(path.get()))) {
      refuseIf(
          path.get().startsWith("~"),
          "the shell did not expand the ~ in '%s'; use an absolute path".formatted(path.get()));
      refuseIf(
          !path.get().contains("/"),
          "there is no directory '%s'; write '%1$s:' for an rclone remote, or './%1$s' for a new directory"
              .formatted(path.get()));
    }
    refuseIf(
        isLocal
            && Remote.realPath(path.get())
                .startsWith(Remote.realPath(program.stores().storeDirectory().toString())),
        "the mirror cannot be inside the store");
  }

  private boolean verifies() {
    return sample.orNull() != null;
  }

  private Remote remote() {
    Rclone rclone = new Rclone(program.streams().environment(), Rclone.STALL);
    return new Remote(rclone, path.get(), limit.orElse(RateLimit.NONE));
  }

  @Override
  protected LibraryServices open() throws IOException {
    HostPackage.RCLONE.require("rclone");
    if (!restore.get()) {
      return super.open();
    }
    Path store = program.stores().storeDirectory();
    restored = new MirrorRestore(remote(), store, program.progress()).run(this::checkKey);
    return LocalServices.of(Libraries.open(store, program.stores().keys()));
  }

  private void checkKey(StoreBackend mirror) throws IOException {
    if (program.stores().keyFile() != null && !StoreKeys.exist(mirror)) {
      throw new KeyException(remote() + " is not encrypted; omit --key-file");
    }
    try {
      StoreKeys.open(mirror, program.stores().keys());
    } catch (KeyException e) {
      if (program.stores().keys().isAvailable()) {
        throw e;
      }
    } catch (DamagedException e) {
      // Verification reports it, and another copy of the store may have the key files.
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    return restored == null ? update(LocalServices.of(library)) : verify(library, restored);
  }

  /** Returns whether the store now has the current state of its live directory. */
  private boolean checkpoint(LocalServices library) {
    try {
      List<String> failures = DirectoryMaintenance.checkpoint(library, program::note);
      failures.forEach(each -> program.note("the mirror lacks the latest writes to " + each));
      return failures.isEmpty();
    } catch (IOException e) {
      program.note("the mirror lacks the latest state of the live directory: " + e.getMessage());
      return false;
    }
  }

  /** Returns whether the store now has the current state of its live images. */
  private boolean snapshot(LocalServices library) {
    try {
      List<String> failures = new LiveSnapshots(library).take();
      failures.forEach(each -> program.note("the mirror lacks the latest writes to " + each));
      return failures.isEmpty();
    } catch (IOException e) {
      program.note("the mirror lacks the latest writes to the live images: " + e.getMessage());
      return false;
    }
  }

  private int update(LocalServices library) throws IOException {
    boolean isComplete =
        probe.get() || !DirectoryMaintenance.exists(library) || checkpoint(library);
    if (!isComplete && DirectoryMaintenance.hasGaps(library)) {
      throw new LibraryException(
          "the mirror was not updated, because it could lose its copies of files in the live"
              + " directory; free space on the store's disk");
    }
    isComplete &= probe.get() || snapshot(library);
    MirrorResult result;
    try (Workspace workspace =
        new Workspace(program.stores().storeDirectory(), program.stores().keys())) {
      Mirror mirror = new Mirror(workspace, remote(), startAgain.get(), program.progress());
      if (probe.get()) {
        mirror.probe();
        return ExitStatus.DONE;
      }
      result = mirror.updateAndVerify(sample.orElse(0.0));
    }
    if (!result.repaired().isEmpty()) {
      program.note(result.repairText() + "; check the storage of " + remote());
    }
    if (result.isDamaged()) {
      program.note(
          "the store is damaged, so only intact files were uploaded and nothing was deleted from"
              + " the mirror; run 'intarsia verify', and see docs/guides/mirror.md");
    }
    String deleted = Counts.text(result.deletedFiles(), "file", "files");
    String summary =
        "mirrored to %s: uploaded %s, deleted %s".formatted(remote(), copied(result), deleted);
    if (verifies()) {
      summary +=
          ", verified %s in %s"
              .formatted(
                  Sizes.text(result.verifiedBytes()),
                  Counts.text(result.verifiedFiles(), "file", "files"));
    }
    int status = print(result, summary, null);
    return status == ExitStatus.DONE && !isComplete ? ExitStatus.FAILED : status;
  }

  /** After a failure, the first mount tries again. */
  private void restoreDirectory(LocalServices library) {
    try {
      DirectoryMaintenance.restore(library).forEach(program::note);
    } catch (IOException e) {
      DebugLog.ignored("cannot restore the live directory", e);
      if (DirectoryMaintenance.exists(library)) {
        program
            .gaps()
            .add(
                Gap.ofStep(
                    "live-directory", "the live directory was not restored: " + e.getMessage()));
      }
    }
  }

  private void restoreLiveImages(LibraryServices library) {
    try {
      for (String name : new LiveSnapshots(library).restore()) {
        program.hint("live/" + name + " is restored as of its last snapshot or commit");
      }
    } catch (IOException e) {
      program
          .gaps()
          .add(Gap.ofStep("live-images", "the live images were not restored: " + e.getMessage()));
    }
  }

  private int verify(LibraryServices library, MirrorResult result) throws IOException {
    String name = Remote.statusName(path.get());
    VerifyResult verified = null;
    try {
      try (Workspace workspace = new Workspace(library.directory(), program.stores().keys())) {
        MirroredRuns.finish(workspace);
        new RestoredMirror(workspace, name).record(!result.isDamaged());
      }
      restoreDirectory(LocalServices.of(library));
      restoreLiveImages(library);
      boolean isUsable =
          library.verify(new VerifyRequest(0, false), program.progress()).damaged().isEmpty();
      program.hint(
          isUsable
              ? "the store is restored and can be used; verifying its data now"
              : "the restored store needs 'intarsia repair'; verifying its data first");
      verified = library.verify(VerifyRequest.full(), program.progress());
      program.gaps().addAll(verified.gaps());
      if (!verified.damaged().isEmpty()) {
        try (Workspace workspace = new Workspace(library.directory(), program.stores().keys())) {
          new RestoredMirror(workspace, name).excludeDamaged();
        }
      }
    } catch (KeyException e) {
      if (program.stores().keys().isAvailable()) {
        throw e;
      }
      String reason =
          "the store was not verified (%s); run 'intarsia verify' with its key. To use its live images, restore it with the key"
              .formatted(e.getMessage());
      program.gaps().add(Gap.ofStep("verification", reason));
    }
    boolean isIncomplete = result.isDamaged();
    boolean isDamaged = verified != null && !verified.damaged().isEmpty();
    return print(
        new MirrorResult(result.copiedFiles(), result.copiedBytes(), 0, isDamaged || isIncomplete),
        "restored %s from %s%s: %s"
            .formatted(
                program.stores().storeDirectory(),
                isIncomplete ? "the incomplete mirror " : "",
                remote(),
                copied(result)),
        isIncomplete && !isDamaged ? null : verified);
  }

  private static String copied(MirrorResult result) {
    return Sizes.text(result.copiedBytes())
        + " in "
        + Counts.text(result.copiedFiles(), "file", "files");
  }

  private int print(MirrorResult result, String summary, @Nullable VerifyResult verified)
      throws IOException {
    boolean isDamaged = result.isDamaged() || (verifies() && !result.repaired().isEmpty());
    printReport(
        !isDamaged,
        () ->
            new MirrorJson(
                remote().toString(),
                result.copiedFiles(),
                result.copiedBytes(),
                result.deletedFiles(),
                result.verifiedFiles(),
                result.verifiedBytes(),
                result.repaired().size(),
                isDamaged,
                (System.nanoTime() - startNanos) / 1e9),
        text -> {
          text.line(summary);
          if (verified != null) {
            VerifyReport.text(text, verified);
          }
        });
    return isDamaged ? ExitStatus.DAMAGE_FOUND : ExitStatus.DONE;
  }

  /// @param remote the mirror, without any credentials
  /// @param copiedFiles what was uploaded; with `--restore`, what was downloaded
  /// @param copiedBytes what was uploaded; with `--restore`, what was downloaded
  /// @param deletedFiles files that were deleted from the mirror
  /// @param verifiedFiles the sample that `--verify` downloaded and compared
  /// @param verifiedBytes the sample that `--verify` downloaded and compared
  /// @param repairedFiles files that were damaged or lost in the mirror, and have been replaced
  /// @param damaged whether damage was found in the store, or with `--verify` in the mirror, or the
  ///   restored mirror was incomplete
  private record MirrorJson(
      String remote,
      long copiedFiles,
      long copiedBytes,
      long deletedFiles,
      long verifiedFiles,
      long verifiedBytes,
      long repairedFiles,
      boolean damaged,
      double seconds) {}
}
