package io.intarsia.backup.offsite;

import io.intarsia.backup.policy.JobRetention;
import io.intarsia.bytes.text.NameList;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.PushResult;
import io.intarsia.library.transfer.PushVersion;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code push --backups}. Sending, verifying and repairing need only permission to add
 * versions at the destination.
 */
public final class OffsiteCopy {
  /** What the run has done so far. */
  public record Report(
      List<PushResult> pushed, List<ImageReference> verified, List<RemoveResult> removed) {
    public Report() {
      this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  /** How the run ended. Damage takes precedence over a failure. */
  public enum Result {
    DONE,
    FAILED,
    DAMAGE_FOUND
  }

  private final LibraryServices from;
  private final LibraryServices to;
  private final Retry retry;
  private final Predicate<IOException> isDamage;
  private final String address;
  private final RateLimit limit;
  private final Progress progress;
  private final Report report;
  private final CopyRecorder recorder;
  private final Set<String> compared = new HashSet<>();
  private final List<String> damagedOriginals = new ArrayList<>();
  private boolean hasFoundDamage;

  public OffsiteCopy(
      LibraryServices from,
      LibraryServices to,
      Retry retry,
      Predicate<IOException> isDamage,
      String address,
      RateLimit limit,
      Progress progress,
      Report report) {
    this.from = from;
    this.to = to;
    this.retry = retry;
    this.isDamage = isDamage;
    this.address = address;
    this.limit = limit;
    this.progress = progress;
    this.report = report;
    this.recorder = new CopyRecorder(from, to, address, retry, progress);
  }

  /**
   * Copies the backups of every VM. A VM that fails does not stop the others.
   *
   * @param manualDays for {@link JobRetention}; null to apply the policy to all backups alike
   * @param verifyPercent the share of the VMs whose copies to verify
   */
  public Result run(Retention retention, @Nullable Integer manualDays, double verifyPercent)
      throws IOException {
    requireAnotherStore();
    List<BackupStatus> vms = new ArrayList<>(from.backups().list());
    if (vms.isEmpty()) {
      progress.note("no VM has been backed up to this store, so there is nothing to push");
    }
    List<BackupStatus> sample =
        OffsiteSample.vms(vms.stream().filter(vm -> vm.lastGood() != null).toList(), verifyPercent);
    // Damage that the sample finds may affect the other VMs, which can then repair it at once.
    vms.sort(Comparator.comparing(vm -> !sample.contains(vm)));
    boolean complete = true;
    for (BackupStatus vm : vms) {
      GoodBackup good = vm.lastGood();
      if (good == null) {
        progress.note(vm.vm() + " has no good backup to push");
        continue;
      }
      try {
        copy(vm, good, sample.contains(vm));
        expire(good.image(), retention, manualDays);
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        progress.note(vm.vm() + ": " + e.getMessage());
        hasFoundDamage |= isDamage.test(e);
        complete = false;
      }
    }
    recorder.readAllBut(compared);
    if (!damagedOriginals.isEmpty()) {
      progress.note(
          "did not push damaged backups: "
              + NameList.of(damagedOriginals, ", ").inMessage("see 'intarsia list'")
              + "; run 'intarsia repair', and the next push sends them, or remove them");
      return Result.DAMAGE_FOUND;
    }
    return hasFoundDamage ? Result.DAMAGE_FOUND : complete ? Result.DONE : Result.FAILED;
  }

  /**
   * Fails unless the destination is another store whose images match these VMs. It sends and
   * records nothing.
   */
  public void probe() throws IOException {
    requireAnotherStore();

    for (BackupStatus vm : from.backups().list()) {
      GoodBackup good = vm.lastGood();
      if (good != null) {
        OffsiteImage.read(from, to, retry, good.image()).requireSameImage();
      }
    }
  }

  /** Retention at the destination would otherwise remove the originals. */
  private void requireAnotherStore() throws IOException {
    BackupRecords local = from.backups();
    BackupRecords remote = to.backups();
    if (retry.whileBroken(
        () ->
            local.storeId().equals(remote.storeId())
                && local.locationId().equals(remote.locationId()))) {
      throw new LibraryException(
          "the destination is the source store itself; push the backups to another store");
    }
  }

  private void copy(BackupStatus vm, GoodBackup good, boolean isSampled) throws IOException {
    OffsiteImage before = read(good.image());
    before.requireSameImage();
    sendUnsent(before, good.version());
    new BackupCheck(Kind.OFFSITE, good.version(), good.time(), Outcome.PASSED, address, null)
        .recordIn(from.backups(), good.image(), progress);
    OffsiteImage image = read(good.image());
    if (isSampled || !image.damagedCopies().isEmpty()) {
      check(vm, image);
    }
  }

  /** Damage in an older backup does not hold up the newer ones. */
  private void sendUnsent(OffsiteImage image, int lastGood) throws IOException {
    List<Integer> unsent = image.unsent(lastGood);

    for (VersionSummary each : image.missing()) {
      if (each.lost() > 0) {
        damagedOriginals.add(names(List.of(each)));
      }
    }
    for (int number : unsent) {
      try {
        report.pushed().add(send(image, number));
      } catch (IOException e) {
        if (number == lastGood || !isDamage.test(e)) {
          throw e;
        }
        progress.note(image.name() + ": " + e.getMessage());
        damagedOriginals.add(image.name() + "@" + number);
      }
    }
  }

  /** Verifies some copies, and sends those that are damaged again. */
  private void check(BackupStatus vm, OffsiteImage image) throws IOException {
    List<VersionSummary> sample = OffsiteSample.versions(vm, image.copies());
    if (sample.isEmpty()) {
      return;
    }
    Outcome outcome = Outcome.FAILED;
    String detail = "the verification did not finish";
    try {
      List<VersionSummary> failed = verify(sample);
      OffsiteImage verified = read(image.name());
      List<VersionSummary> damaged = join(failed, verified.damagedCopies());
      List<VersionSummary> left = damaged.isEmpty() ? damaged : repair(verified, damaged, failed);
      outcome = left.isEmpty() ? Outcome.PASSED : Outcome.FAILED;
      detail = names(sample);
      if (!damaged.isEmpty()) {
        hasFoundDamage = true;
        detail = left.isEmpty() ? "repaired " + names(damaged) : "damaged: " + names(left);
        progress.note(vm.vm() + ": " + damageNote(damaged, left));
      }
    } finally {
      int oldest = sample.getFirst().version();
      new BackupCheck(Kind.OFFSITE_VERIFIED, oldest, OffsiteSample.now(vm), outcome, detail, null)
          .recordIn(from.backups(), image.name(), progress);
    }
  }

  private static String damageNote(List<VersionSummary> damaged, List<VersionSummary> left) {
    return left.isEmpty()
        ? "repaired the damaged off-site copy of " + names(damaged) + "; check that store's disk"
        : "the off-site copy of "
            + names(left)
            + " is damaged, and this store cannot repair it; run 'intarsia repair' or 'intarsia"
            + " remove' there";
  }

  /** Returns the copies in which a read failed. */
  private List<VersionSummary> verify(List<VersionSummary> copies) throws IOException {
    List<VersionSummary> failed = new ArrayList<>();
    for (VersionSummary copy : copies) {
      ImageReference name = new ImageReference(copy.image(), copy.version());
      var verified = retry.whileBroken(() -> to.recovery().verify(name, progress));
      if (!verified.result().damaged().isEmpty()) {
        failed.add(copy);
      } else if (!report.verified().contains(name)) {
        report.verified().add(name);
      }
    }
    return failed;
  }

  /** Returns the copies that are still damaged. Any push also repairs packs from their parity. */
  private List<VersionSummary> repair(
      OffsiteImage image, List<VersionSummary> damaged, List<VersionSummary> failed)
      throws IOException {
    for (int number : image.originalsOf(join(damaged, List.of(image.copies().getLast())))) {
      send(image, number);
    }
    return join(verify(failed), read(image.name()).damagedCopies());
  }

  private void expire(String name, Retention retention, @Nullable Integer manualDays)
      throws IOException {
    if (retention.equals(Retention.NOTHING)) {
      return;
    }
    List<Integer> exempt = read(name).copiesOfProtected();
    Retention policy = retention.withGrace().exempting(exempt);
    RemoveResult result =
        manualDays == null
            ? to.removeAllBut(name, policy, false)
            : JobRetention.apply(to, name, policy, manualDays);
    result.warnings().forEach(warning -> progress.note("at the destination: " + warning));
    report.removed().add(result);
    if (!result.versions().isEmpty()) {
      read(name);
    }
  }

  private OffsiteImage read(String name) throws IOException {
    compared.add(name);
    return recorder.read(name);
  }

  private PushResult send(OffsiteImage image, int number) throws IOException {
    PushVersion push =
        new PushVersion(from.transfer(), to.transfer(), progress, limit)
            .sharing(image.sharedTime());
    return retry.whileBroken(() -> push.run(new ImageReference(image.name(), number), null));
  }

  /** The versions of both lists, each once, by number. */
  private static List<VersionSummary> join(List<VersionSummary> a, List<VersionSummary> b) {
    TreeMap<Integer, VersionSummary> all = new TreeMap<>();
    Stream.concat(a.stream(), b.stream()).forEach(each -> all.put(each.version(), each));
    return List.copyOf(all.values());
  }

  private static String names(List<VersionSummary> versions) {
    return versions.stream()
        .map(each -> each.image() + "@" + each.version())
        .collect(Collectors.joining(", "));
  }
}
