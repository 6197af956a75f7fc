package io.intarsia.benchmarks;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.Retention;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Access;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Makes a store as nightly backups of tiny VMs leave it, up to yesterday, with the packaged
 * retention. To be quick, it stores only the backups that still exist at the end, and writes just
 * the records of the others.
 */
public final class BackupYears {
  private static final Retention POLICY = new Retention(0, 7, 4, 6);

  /** A store forgets older reports. */
  private static final int REPORTED_NIGHTS = 35;

  /** gc has not yet freed the backups that these last nights have removed. */
  private static final int GRACE_NIGHTS = 2;

  private final Random random = new Random(1);
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final String host;
  private final int vms;
  private final int nights;

  private BackupYears(String host, int vms, int nights) {
    this.host = host;
    this.vms = vms;
    this.nights = nights;
  }

  /** Takes the store's directory, the host's name, and the numbers of VMs and nights. */
  public static void main(String[] args) throws IOException {
    try (SeededStore store = new SeededStore(Path.of(args[0]))) {
      new BackupYears(args[1], Integer.parseInt(args[2]), Integer.parseInt(args[3])).fill(store);
    }
  }

  private void fill(SeededStore seeded) throws IOException {
    Set<Integer> stored = keptAfter(nights - GRACE_NIGHTS);
    try (Store store = Store.open(seeded.library().directory(), Access.WRITE)) {
      for (int i = 1; i <= nights; i++) {
        int night = i;
        seeded.setTime(time(night));
        if (night == 1 || stored.contains(night) || night > nights - GRACE_NIGHTS) {
          catchUp(store);
          backUp(seeded, night);
        } else {
          store.commit(null, records -> addVersions(records, night));
        }
        store.commit(null, records -> removeVersions(records, night));
        if (night > nights - REPORTED_NIGHTS) {
          catchUp(store);
          report(LibraryServices.of(seeded.library()).backups(), night);
        }
      }
    }
    seeded.library().gc(false, Progress.none());
  }

  /** Opening the catalog applies the records that were written behind the library's back. */
  private static void catchUp(Store store) throws IOException {
    try (Workspace workspace = new Workspace(store.directory())) {
      workspace.catalog();
    }
  }

  private Instant time(int night) {
    return now.minus(Duration.ofDays(nights + 1L - night));
  }

  private Set<Integer> keptAfter(int night) {
    Set<Integer> kept = new TreeSet<>();
    kept.addAll(newestOfEach(day -> day, POLICY.daily(), night));
    kept.addAll(newestOfEach(day -> day.with(DayOfWeek.MONDAY), POLICY.weekly(), night));
    kept.addAll(newestOfEach(day -> day.withDayOfMonth(1), POLICY.monthly(), night));
    return kept;
  }

  private Collection<Integer> newestOfEach(UnaryOperator<LocalDate> period, int count, int last) {
    Map<LocalDate, Integer> newest = new HashMap<>();
    for (int night = last; night > 0 && newest.size() < count; night--) {
      newest.putIfAbsent(period.apply(LocalDate.ofInstant(time(night), ZoneOffset.UTC)), night);
    }
    return newest.values();
  }

  private void backUp(SeededStore store, int night) throws IOException {
    Path disk = Files.createTempFile("disk", ".raw");
    byte[] bytes = new byte[64 << 10];
    try {
      for (int vm = 1; vm <= vms; vm++) {
        random.nextBytes(bytes);
        store.backUp(
            Files.write(disk, bytes),
            "vm" + vm,
            uuid(vm),
            night == 1 ? null : new ImageReference("vm" + vm, night - 1));
      }
    } finally {
      Files.delete(disk);
    }
  }

  /** Repeats the records of the first night. */
  private long addVersions(RecordLog records, int night) throws IOException {
    for (int vm = 1; vm <= vms; vm++) {
      var first = (CatalogChange.VersionAdded) VersionRecordCodec.decode(records.read(vm)).change();
      var added =
          new CatalogChange.VersionAdded(
              new VersionId(vm, night),
              first.imageName(),
              first.owner(),
              first.manifest(),
              time(night),
              first.message(),
              new VersionId(vm, night - 1),
              first.sizes(),
              first.sourceFormat(),
              first.fileSystems(),
              List.of());
      append(records, added, List.of(), night);
    }
    return records.last();
  }

  private long removeVersions(RecordLog records, int night) throws IOException {
    Set<Integer> expired = keptAfter(night - 1);
    expired.removeAll(keptAfter(night));
    for (int number : expired) {
      for (int vm = 1; vm <= vms; vm++) {
        append(
            records,
            new CatalogChange.VersionRemoved(new VersionId(vm, number), time(night)),
            List.of("grace"),
            night);
      }
    }
    return records.last();
  }

  private void append(RecordLog records, CatalogChange change, List<String> notes, int night)
      throws IOException {
    RecordAuthor author = new RecordAuthor("root", time(night));
    byte[] payload =
        VersionRecordCodec.encode(
            new VersionRecord(
                change, List.of(), notes, 0, List.of(), author, false, null, TaggedFields.NONE));
    records.append(payload, VersionRecordCodec.version(payload));
  }

  private void report(BackupRecords backups, int night) throws IOException {
    List<NightlyStep> steps = new ArrayList<>();
    for (int vm = 1; vm <= vms; vm++) {
      String name = "vm" + vm;
      backups.report(
          new BackupAttempt(name, uuid(vm), host, name, night, null, List.of(), null, 0, 0));
      steps.add(
          new NightlyStep("backup " + name, uuid(vm), null, NightlyStep.Outcome.OK, 1000, "", ""));
    }
    backups.recordRun(
        new NightlyRun(
            HexFormat.of().toHexDigits(night),
            host,
            "",
            time(night),
            time(night),
            NightlyRun.State.SUCCEEDED,
            time(night + 1),
            List.of(),
            steps));
  }

  private static String uuid(int vm) {
    return new UUID((long) vm << 56, 0).toString();
  }
}
