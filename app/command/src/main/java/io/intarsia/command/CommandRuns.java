package io.intarsia.command;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.report.JobResult;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.maintenance.GcResult;
import io.intarsia.library.maintenance.RecoveryService.Verified;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.Failure.Kind;
import io.intarsia.remote.protocol.JsonText;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest runs of gc and verify from the command line, oldest first. */
public record CommandRuns(List<Run> runs) {
  private static final String FILE = "runs";

  /** Applies separately to gc, to verify of the store, and to verify of versions. */
  private static final int MAX_RUNS = 30;

  /** One run. Its {@code object} is a version, or empty for the whole store. */
  public record Run(
      String kind,
      String object,
      String user,
      Instant started,
      Instant finished,
      @Nullable JobResult result,
      @Nullable Failure error) {}

  @FunctionalInterface
  public interface Work<T> {
    T run() throws IOException;
  }

  /** Reads the runs. They are only informational, so an unreadable file counts as empty. */
  public static CommandRuns read(ServiceFiles files) {
    try {
      return parse(files.read(FILE));
    } catch (IOException e) {
      DebugLog.ignored("cannot read the history of gc and verify", e);
      return new CommandRuns(List.of());
    }
  }

  private static CommandRuns parse(@Nullable String text) throws IOException {
    return text == null ? new CommandRuns(List.of()) : JsonText.read(text, CommandRuns.class);
  }

  /** Runs gc or verify on a local library, and records the outcome if the store can be written. */
  public static <T> T record(LocalServices library, String kind, String object, Work<T> work)
      throws IOException {
    Instant started = Instant.now();
    try {
      T value = work.run();
      save(library, kind, object, started, value);
      return value;
    } catch (NotAllowedException | NotFoundException e) {
      throw e; // nothing ran
    } catch (IOException | RuntimeException e) {
      save(library, kind, object, started, Failure.of(e));
      throw e;
    }
  }

  private static void save(
      LocalServices library, String kind, String object, Instant started, Object outcome) {
    if (outcome instanceof Verified verified) {
      save(library, kind, verified.image() + "@" + verified.version(), started, verified.result());
      return;
    }
    try (LocalServices all = library.forUser(Principal.ofProcess())) {
      JobResult result = outcome instanceof GcResult gcResult ? JobResult.of(gcResult) : null;
      Failure error = outcome instanceof Failure failure ? failure : null;
      if (outcome instanceof VerifyResult verifyResult) {
        result = JobResult.of(verifyResult);
        error =
            verifyResult.damaged().isEmpty() ? null : new Failure(Kind.DAMAGED, result.summary());
      }
      String user = library.principal().name();
      Run run = new Run(kind, object, user, started, Instant.now(), result, error);
      all.serviceFiles().changeOrBeginAnew(FILE, old -> JsonText.of(parse(old).with(run)));
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot save the history of gc and verify", e);
      // gc and verify must also work on a full, read-only or damaged store
    }
  }

  private CommandRuns with(Run run) {
    List<Run> all = new ArrayList<>(runs);
    all.add(run);
    List<Run> sameKind =
        all.stream()
            .filter(each -> each.kind.equals(run.kind))
            .filter(each -> each.object.isEmpty() == run.object.isEmpty())
            .toList();
    all.removeAll(sameKind.subList(0, Math.max(0, sameKind.size() - MAX_RUNS)));
    return new CommandRuns(all);
  }
}
