package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupEntry.Made;
import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records one attempt. It replaces those of the VM's entries that the user may change. An entry for
 * another user's image is kept beside the new one: refusing the report would let anyone block a
 * UUID or probe for it.
 */
final class BackupReport {
  private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  /** The limit for each of the 256 files, so that no user can fill one. */
  private static final int MAX_PER_USER = 256;

  private static final int HISTORY_DAYS = 35;
  private final Workspace workspace;
  private final ImagePermissions permissions;
  private final BackupAttempt attempt;
  private final String uuid;

  BackupReport(Workspace workspace, BackupAttempt attempt) {
    this.workspace = workspace;
    this.permissions = workspace.permissions();
    this.attempt = attempt;
    this.uuid = attempt.uuid().toLowerCase(Locale.ROOT);
  }

  void run() throws IOException {
    Catalog catalog = workspace.catalog();
    Image image = catalog.image(attempt.image());
    if (ImagePermissions.isServiceImage(attempt.image())) {
      permissions.requireName(
          attempt.image()); // any other invalid name may be why the backup failed
    }
    permissions.requireAdding(attempt.image(), image);
    if (!UUID.matcher(uuid).matches()) {
      throw new LibraryException("'" + attempt.uuid() + "' is not a valid UUID");
    }
    long imageId = image == null ? 0 : image.id();
    VersionId version = version(catalog, imageId);
    Instant now = workspace.now().truncatedTo(ChronoUnit.SECONDS);
    BackupView view = new BackupView(permissions, catalog);
    BackupFiles files = new BackupFiles(workspace);
    AtomicReference<BackupEntry> current = new AtomicReference<>();
    files.change(
        uuid,
        entries -> {
          List<BackupEntry> before = replaceable(entries, view);
          if (isSkipped() && !before.isEmpty()) {
            current.set(before.getFirst());
          } else {
            entries.removeAll(before);
            requireSpace(entries);
            entries.add(entry(before, imageId, version, now));
            current.set(entries.getLast());
          }
        });
    BackupEntry entry = Objects.requireNonNull(current.get());
    files.changeGaps(uuid, gaps -> addGaps(gaps, entry, version));
    files.changeDetails(uuid, details -> addDetails(details, entry, version));
    if (!isSkipped()) {
      files.changeHistories(uuid, histories -> addRun(histories, entry));
    }
  }

  /** Keeps the recent attempts, and older ones whose versions still exist. */
  private void addRun(List<BackupHistory> histories, BackupEntry entry) throws IOException {
    List<BackupRun> runs = new ArrayList<>(List.of(BackupRun.of(entry.tried(), attempt)));
    for (BackupHistory old : List.copyOf(histories)) {
      if (old.key().equals(entry.key()) || old.key().equals(entry.keyWithoutImage())) {
        runs.addAll(old.runs());
        histories.remove(old);
      }
    }
    Instant oldest = entry.tried().minus(HISTORY_DAYS, ChronoUnit.DAYS);
    List<BackupRun> kept = new ArrayList<>();
    for (BackupRun run : runs) {
      if (!run.time().isBefore(oldest) || isPresent(entry.imageId(), run.version())) {
        kept.add(run);
      }
    }
    histories.add(new BackupHistory(entry.key(), kept));
  }

  private boolean isPresent(long imageId, int number) throws IOException {
    return imageId > 0
        && number > 0
        && BackupView.isPresent(workspace.catalog(), new VersionId(imageId, number));
  }

  /** A host that skips a VM only adds its warnings to the entry of the host that backs it up. */
  private boolean isSkipped() {
    return attempt.version() == null && attempt.error() == null;
  }

  private void addGaps(List<BackupGaps> all, BackupEntry entry, @Nullable VersionId version) {
    all.removeIf(each ->
        each.key().equals(entry.key())
            && (each.version() == null || each.version().equals(version)));
    if (!attempt.gaps().isEmpty()) {
      all.add(new BackupGaps(entry.key(), version, attempt.gaps()));
    }
  }

  private void addDetails(
      List<BackupDetails> details, BackupEntry entry, @Nullable VersionId version) {
    // Times have a resolution of seconds, so an earlier attempt may match the entry too.
    details.replaceAll(each ->
        each.isLatestOf(entry) && (each.skipped() || !isSkipped()) ? each.withoutWarnings() : each);
    details.removeIf(
        each -> version != null && each.uuid().equals(uuid) && version.equals(each.version()));
    String prefix = attempt.host().equals(entry.host()) ? "" : "on " + attempt.host() + ": ";
    details.add(
        new BackupDetails(
            uuid,
            entry.reporter(),
            entry.tried(),
            isSkipped(),
            version,
            attempt.consistency(),
            attempt.warnings().stream().map(warning -> prefix + warning).toList()));
  }

  private @Nullable VersionId version(Catalog catalog, long imageId) throws IOException {
    Integer number = attempt.version();
    if (number == null) {
      if (attempt.error() == null && attempt.warnings().isEmpty() && attempt.gaps().isEmpty()) {
        throw new LibraryException(
            "cannot record the backup's result: it names neither a stored version nor a problem");
      }
      return null;
    }
    if (imageId == 0 || number < 1 || catalog.version(new VersionId(imageId, number)) == null) {
      throw new NoSuchVersionException("there is no version " + attempt.image() + "@" + number);
    }
    return new VersionId(imageId, number);
  }

  /** The entries that a new one replaces, newest first. */
  private List<BackupEntry> replaceable(List<BackupEntry> entries, BackupView view)
      throws IOException {
    List<BackupEntry> before = new ArrayList<>();
    for (BackupEntry entry : entries.reversed()) {
      if (entry.uuid().equals(uuid) && view.mayReplace(entry)) {
        before.add(entry);
      }
    }
    return before;
  }

  private void requireSpace(List<BackupEntry> entries) throws LibraryException {
    String user = permissions.principal().name();
    if (entries.stream().filter(entry -> entry.reporter().equals(user)).count() >= MAX_PER_USER) {
      throw new LibraryException(
          "you already have backup reports for "
              + MAX_PER_USER
              + " VMs, which is the limit; remove one with 'intarsia backups --forget VM'");
    }
  }

  private BackupEntry entry(
      List<BackupEntry> before, long imageId, @Nullable VersionId version, Instant now) {
    List<Made> made =
        new ArrayList<>(version == null ? List.of() : List.of(new Made(version, now)));
    before.stream()
        .flatMap(entry -> entry.made().stream())
        .filter(each -> !each.version().equals(version))
        .limit(BackupEntry.MAX_MADE - made.size())
        .forEach(made::add);
    String error = attempt.error();
    return new BackupEntry(
        uuid,
        attempt.vm(),
        attempt.host(),
        attempt.image(),
        imageId,
        permissions.principal().name(),
        now,
        error != null,
        error == null ? earlierError(before, imageId) : new BackupError(now, error),
        made);
  }

  /** An error stays with its image, because a new image may have other readers. */
  private @Nullable BackupError earlierError(List<BackupEntry> before, long imageId) {
    return before.stream()
        .filter(entry ->
            entry.imageId() == 0
                ? entry.image().equals(attempt.image())
                : entry.imageId() == imageId)
        .map(BackupEntry::error)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }
}
