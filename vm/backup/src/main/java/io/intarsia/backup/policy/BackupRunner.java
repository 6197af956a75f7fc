package io.intarsia.backup.policy;

import io.intarsia.backup.policy.BackupOutcome.Kind;
import io.intarsia.backup.take.BackupRequest;
import io.intarsia.backup.take.BackupResult;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.Twins;
import io.intarsia.backup.take.Vm;
import io.intarsia.backup.take.VmHost;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.Gap;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.live.MirrorBases;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Backs up VMs one at a time, and applies their retention policies.
 *
 * @param environment locates the local state of mirrors
 * @param isDamage recognizes the errors that mean damage to the store
 * @param message is added to the message of each version; may be empty
 */
public record BackupRunner(
    LibraryServices library,
    VmHost host,
    String hostname,
    Map<String, String> environment,
    Predicate<Throwable> isDamage,
    String message) {

  /** Work that must succeed for a backup to begin. */
  @FunctionalInterface
  public interface Preparation {
    void run() throws IOException;
  }

  /**
   * Reports an I/O error in the outcome, so that it does not stop the other VMs.
   *
   * @param progress also receives the warnings, after the VM's name
   * @param log receives a line for each disk before it is read
   */
  public BackupOutcome run(
      BackupTask task, Preparation preparation, Progress progress, Consumer<String> log) {
    Vm vm = task.vm();
    var warnings = new VmWarnings(vm.name(), progress, new CopyOnWriteArrayList<>());
    String image = task.image() == null ? ImageName.plain(vm) : task.image();
    BackupResult result = null;
    List<Integer> removed = List.of();
    Set<Gap> gaps = new LinkedHashSet<>();
    String error = null;
    boolean foundDamage = false;
    long startNanos = System.nanoTime();
    DebugLog.event("backup of {} started", DebugLog.name(vm.name()));
    try {
      image = task.image() == null ? ImageName.of(library, vm) : image;
      Twins twins = new Twins(library, vm, hostname, host.process(vm));
      String conflict = null;
      IOException unprotected = protectBases(vm, warnings);
      if (twins.isCopy()) {
        conflict = twins.conflict(image);
        image = Twins.imageOfCopy(vm);
      } else {
        unprotected = separate(twins, image, warnings, unprotected);
      }
      preparation.run();
      result = host.backUp(library, request(task, image, log, gaps::add), warnings);
      if (result != null) {
        foundDamage = result.version().foundDamage() || result.version().lost() > 0;
        if (unprotected != null) {
          throw unprotected;
        }
        removed = BackupRetention.apply(library, image, task, warnings);
        error = result.error() == null ? conflict : result.error();
      }
    } catch (IOException | UncheckedIOException e) {
      DebugLog.failed("a VM's backup", e);
      boolean isInterrupted = Thread.currentThread().isInterrupted();
      foundDamage |= isDamage.test(e instanceof UncheckedIOException io ? io.getCause() : e);
      if (result == null && !isInterrupted && !foundDamage && isGone(vm)) {
        return BackupOutcome.gone(vm, hostname, image);
      }
      error =
          (result == null ? "" : "old backups were not removed: ")
              + (isInterrupted ? "stopped by a signal" : message(e));
    }
    Kind kind = error != null ? Kind.FAILED : result == null ? Kind.SKIPPED : Kind.BACKED_UP;
    DebugLog.event(
        "backup of {}: {} after {}", DebugLog.name(vm.name()), kind, DebugLog.since(startNanos));
    return new BackupOutcome(
        vm,
        hostname,
        image,
        kind,
        result,
        removed,
        error,
        warnings.all(),
        result == null && error != null ? List.of() : List.copyOf(gaps),
        foundDamage);
  }

  /**
   * Protects the bases of all VMs that run from a mirror, since this VM's retention could remove
   * that of a copy under another name. Returns the error, which must stop only the retention.
   */
  private @Nullable IOException protectBases(Vm vm, Progress warnings) {
    try {
      MirrorBases bases = new MirrorBases(library, environment);
      if (!bases.isEmpty()) {
        bases.protect(host.exports(vm), warnings);
      }
      return null;
    } catch (IOException e) {
      return new LibraryException(
          "cannot protect the bases of the live images on mirrors: " + message(e), e);
    }
  }

  /** Returns the error that must stop the retention, since that could keep the copy's backups. */
  private static @Nullable IOException separate(
      Twins twins, String image, Progress warnings, @Nullable IOException earlier) {
    try {
      twins.separate(image, warnings);
      return earlier;
    } catch (IOException e) {
      return new LibraryException(
          "another running VM may have the same UUID, and its backups cannot be moved: "
              + message(e),
          e);
    }
  }

  private BackupRequest request(
      BackupTask task, String image, Consumer<String> log, Consumer<Gap> gaps) {
    return new BackupRequest(
        task.vm(),
        hostname,
        image,
        Set.copyOf(task.excluded()),
        task.scratch() == null ? null : Path.of(task.scratch()),
        task.tracking(),
        task.freeze(),
        new RateLimit(task.limitBytesPerSecond()),
        line -> log.accept(task.vm().name() + ": " + line),
        task.adopt(),
        message,
        Set.copyOf(task.drop()),
        task.isManual(),
        gaps);
  }

  private boolean isGone(Vm vm) {
    try {
      return host.vms().stream().noneMatch(each -> each.is(vm.uuid()));
    } catch (IOException e) {
      return false; // the first error says more
    }
  }

  /** The message of a file system error may be just the file name. */
  static String message(Exception e) {
    return e instanceof FileSystemException || e.getMessage() == null
        ? e.toString()
        : e.getMessage();
  }
}
