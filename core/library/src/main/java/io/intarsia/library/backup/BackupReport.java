package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupEntry.Made;
import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Notes one try. It replaces the VM's entries that the user may change. The entry of another user's
 * image stays beside the new one: a refusal would let anybody block a UUID, or probe for it.
 */
final class BackupReport {
  private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  /** In one of the 256 files, so that no user can fill a file. */
  private static final int MAX_OF_USER = 256;

  private final Workspace workspace;
  private final ImageRights rights;
  private final BackupAttempt attempt;
  private final String uuid;

  BackupReport(Workspace workspace, BackupAttempt attempt) {
    this.workspace = workspace;
    this.rights = workspace.rights();
    this.attempt = attempt;
    this.uuid = attempt.uuid().toLowerCase(Locale.ROOT);
  }

  void run() throws IOException {
    Catalog catalog = workspace.catalog();
    Image image = catalog.image(attempt.image());
    if (ImageRights.isOfService(attempt.image())) {
      rights.requireName(attempt.image()); // other bad names are what the backup failed on
    }
    rights.requireAdding(attempt.image(), image);
    if (!UUID.matcher(uuid).matches()) {
      throw new LibraryException("'" + attempt.uuid() + "' is no UUID of a VM");
    }
    long imageId = image == null ? 0 : image.id();
    VersionId version = version(catalog, imageId);
    Instant now = workspace.now().truncatedTo(ChronoUnit.SECONDS);
    BackupView view = new BackupView(rights, catalog);
    new BackupFiles(workspace)
        .change(
            uuid,
            entries -> {
              List<BackupEntry> before = takeOut(entries, view);
              entries.add(entry(before, imageId, version, now));
            });
  }

  private @Nullable VersionId version(Catalog catalog, long imageId) throws IOException {
    Integer number = attempt.version();
    if (number == null) {
      if (attempt.error() == null) {
        throw new LibraryException("the report of a backup needs a version or an error");
      }
      return null;
    }
    if (imageId == 0 || number < 1 || catalog.version(new VersionId(imageId, number)) == null) {
      throw new NoSuchVersionException("there is no version " + attempt.image() + "@" + number);
    }
    return new VersionId(imageId, number);
  }

  /** Removes the entries that the new one replaces, and returns them, the newest first. */
  private List<BackupEntry> takeOut(List<BackupEntry> entries, BackupView view) throws IOException {
    List<BackupEntry> before = new ArrayList<>();
    for (BackupEntry entry : entries.reversed()) {
      if (entry.uuid().equals(uuid) && view.mayReplace(entry)) {
        before.add(entry);
      }
    }
    entries.removeAll(before);
    String user = rights.principal().name();
    if (entries.stream().filter(entry -> entry.reporter().equals(user)).count() >= MAX_OF_USER) {
      throw new LibraryException(
          "you have reported "
              + MAX_OF_USER
              + " VMs, which is the limit; 'intarsia backups --forget VM' drops one that is gone");
    }
    return before;
  }

  private BackupEntry entry(
      List<BackupEntry> before, long imageId, @Nullable VersionId version, Instant now) {
    List<Made> made =
        new ArrayList<>(version == null ? List.of() : List.of(new Made(version, now)));
    before.stream()
        .flatMap(entry -> entry.made().stream())
        .filter(each -> !each.version().equals(version))
        .sorted(Comparator.comparing(Made::time).reversed())
        .limit(BackupEntry.MAX_MADE - made.size())
        .forEach(made::add);
    String error = attempt.error();
    return new BackupEntry(
        uuid,
        attempt.vm(),
        attempt.host(),
        attempt.image(),
        imageId,
        rights.principal().name(),
        now,
        error != null,
        error == null ? earlierError(before, imageId) : new BackupError(now, error),
        made);
  }

  /** An error stays with its image: other users may read the next one. */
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
