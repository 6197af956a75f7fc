package io.intarsia.command.store;

import io.intarsia.bytes.text.NameList;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.report.DamageText;
import io.intarsia.command.report.VerifyReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.maintenance.DamagedLayers;
import io.intarsia.library.maintenance.OutdatedLiveImages;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.library.repair.RepairResult;
import io.intarsia.library.workspace.Hold;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

public final class RepairCommand extends LibraryCommand {
  private final Argument<List<Path>> from =
      options(
          described(
                  "--from",
                  "STORE|FILE",
                  "Other stores (of any chunk size), mirrors or image files (in any format) that"
                      + " may contain the lost data. They are not modified.",
                  "The repair can take much longer if any of the stores is encrypted.")
              .arity("1..*")
              .auxiliaryTypes(Path.class));
  private final Argument<Path> fromKeyFile =
      fileOption(
          "--from-key-file",
          "If the --from stores are encrypted, read their key from FILE. Alternatively, set"
              + " $INTARSIA_FROM_KEY_COMMAND. By default, the damaged store's key is used.");

  private final Argument<Boolean> acceptLostRecords =
      flag(
          "--accept-lost-records",
          "End the hold that follows the loss of a record. First check the owners, permissions,"
              + " locks and protected versions.",
          "If the lost record has not been discarded yet, discard it, and"
              + " start the hold. This cannot be undone.",
          "Also give up the files in service/ that have no usable copy in the store.");

  public RepairCommand(Intarsia program) {
    super(
        program,
        "Find and repair damage in the store.",
        "Reads the whole store. Damaged packs are first repaired from their parity data. If chunks"
            + " are still missing, Intarsia looks for the same data elsewhere in this store, and"
            + " then in the sources given with --from.",
        "The command also repairs the store's metadata. If necessary, it rebuilds the chunk index,"
            + " the image catalog and the list of packs that gc is about to delete. Records, keys,"
            + " settings, accounts, OpenStack images and other essential files are restored from"
            + " their spare copies, and most also from a copy of the store in --from, unless that"
            + " is outdated.",
        "In a cluster, it first refills an empty database from the bucket, or rolls a restored one"
            + " forward.",
        "If a record has no copy left, the repair stops, so that you can try mirrors and other"
            + " copies of the store with --from. It discards the record only with"
            + " --accept-lost-records, which cannot be undone.",
        "Only the change in that record is lost. The store is then on hold: only administrators can"
            + " use the older images, and nothing is removed or freed, until you accept the loss.",
        "Any remaining damage is listed, and the exit status is then 3.");
    examples(
        "intarsia repair --from /backup/store",
        "intarsia repair --from debian.qcow2 old/debian.raw",
        "intarsia --key-file my.key repair --from /backup/store --from-key-file backup.key",
        "intarsia repair");
  }

  @Override
  protected void check() throws LibraryException {
    refuseIf(
        acceptLostRecords.get() && !from.get().isEmpty(),
        "--accept-lost-records cannot be combined with --from");
  }

  private int accept(LibraryServices library) throws IOException {
    long lost = library.recovery().acceptLostRecords();
    String note =
        lost == 0
            ? "the store is not on hold"
            : "accepted the loss of %s; the store is no longer on hold. If a mirror has a lost record, it has diverged; start a new mirror elsewhere"
                .formatted(Counts.text(lost, "record", "records"));
    List<String> files = LocalServices.of(library).serviceFiles().discardLost();
    List<String> notes = new ArrayList<>();
    files.forEach(file -> notes.add("accepted the loss of " + file));
    notes.add(note);
    RepairResult result =
        new RepairResult(0, 0, 0, 0, List.of(), notes, List.of(), 0, files, List.of());
    printReport(
        true,
        () -> result,
        text -> {
          for (String line : notes) {
            text.line(line);
          }
        });
    return ExitStatus.DONE;
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (acceptLostRecords.get()) {
      return accept(library);
    }
    List<Path> paths = new ArrayList<>();
    List<StoreBackend> mirrors = new ArrayList<>();
    for (String text : from.typed()) {
      Path source = Path.of(text);
      MirrorAddress mirror = program.stores().opensStoreItself() ? MirrorAddress.parse(text) : null;
      if (Files.isRegularFile(source)) {
        paths.add(source);
      } else if (mirror != null) {
        mirrors.add(program.stores().place(mirror));
      } else {
        paths.add(
            LocalPath.require(
                source,
                "--from needs an image file, a local or mounted store or, without a server, a"
                    + " mirror"));
      }
    }
    KeyInput fromKeys =
        program.stores().keys().ofOtherStore(fromKeyFile.orNull(), "--from-key-file");
    RepairResult result =
        LocalServices.of(library).repair(paths, mirrors, fromKeys, program.progress());
    program.gaps().addAll(result.gaps());
    printReport(
        result.damaged().isEmpty() && result.damagedFiles() == 0,
        () -> result,
        text -> text(text, result));
    return result.damaged().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGE_FOUND;
  }

  private static void text(TextOutput text, RepairResult result) throws IOException {
    boolean damage = result.damagedFiles() > 0 || result.lost() > 0;
    if (!damage && result.notes().isEmpty() && result.damaged().isEmpty()) {
      text.line("no damage found");
      return;
    }
    if (damage) {
      text.line(
          Counts.text(result.damagedFiles(), "file was", "files were")
              + " damaged; "
              + Counts.text(result.lost(), "chunk was", "chunks were")
              + " lost and "
              + result.restored()
              + " restored");
    }
    // The list may be long, and the notes say what to do about it.
    DamageText.text(text, result.damaged(), result.damagedLeftOut());
    for (String note : result.notes()) {
      text.line(note);
    }
    if (!result.reindexed().isEmpty()) {
      NameList versions = NameList.of(result.reindexed(), ", ");
      text.line(String.join("\n", Shortening.wrapped("rebuilt the file trees of ", versions)));
    }
    if (result.damaged().stream().anyMatch(OutdatedLiveImages::includes)) {
      text.line(VerifyReport.LIVE_ADVICE);
    }
    if (result.damaged().stream().anyMatch(DamagedLayers::includes)) {
      text.line(DamagedLayers.ADVICE);
    }
    if (result.damaged().stream().anyMatch(VerifyReport::isHold)) {
      text.line("a record that has been discarded cannot be restored, even with --from");
      text.line(Hold.ADVICE);
    }
    if (!result.damaged().isEmpty()
        && result.damaged().stream().noneMatch(VerifyReport::isInFiles)) {
      return;
    }
    text.line(conclusion(result));
  }

  private static String conclusion(RepairResult result) {
    if (!result.damaged().isEmpty()) {
      return "the remaining damage can only be repaired from another copy; use 'intarsia repair"
          + " --from STORE|FILE'"
          + (result.damaged().stream()
                  .anyMatch(damage -> result.lostFiles().contains(damage.file()))
              ? ". If there is none, 'intarsia repair --accept-lost-records' gives up the files in"
                  + " service/"
              : "");
    }
    return (result.lostFiles().isEmpty()
            ? "all damage was repaired"
            : "the store is usable, but the content of %s was not fully recovered"
                .formatted(Counts.text(result.lostFiles().size(), "file", "files")))
        + (result.lost() > 0 ? "; run 'intarsia gc' to delete the damaged packs" : "");
  }
}
