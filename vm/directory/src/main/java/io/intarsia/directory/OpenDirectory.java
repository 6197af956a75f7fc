package io.intarsia.directory;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.directory.background.Reclaimer;
import io.intarsia.directory.checkpoint.Checkpoints;
import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.files.DirectoryLock;
import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.PendingWrites;
import io.intarsia.directory.files.UnusedFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.recovery.DatabaseFile;
import io.intarsia.directory.recovery.DirectoryLayout;
import io.intarsia.directory.recovery.FileCheck;
import io.intarsia.directory.recovery.Reconciliation;
import io.intarsia.directory.storing.Cancellation;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.error.StoreException;
import java.io.Closeable;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The parts of a live directory that one process has opened for changes. */
public final class OpenDirectory implements Closeable {
  private final Deque<Closeable> parts = new ArrayDeque<>();
  private final LocalServices library;
  private final DirectoryLayout layout;
  private final Checkpoints checkpoints;
  private final Reclaimer reclaimer;
  private final Recovered recovered;

  /**
   * How the directory is opened.
   *
   * @param user owns the top directory, if that is created
   * @param repairs whether a lost database is replaced, and unreadable files are rolled back
   * @param clock counts nanoseconds, like {@link System#nanoTime}
   * @param notes receives the errors of background work
   */
  public record Options(
      int user, int group, boolean repairs, LongSupplier clock, Consumer<String> notes) {}

  /**
   * What was found when the directory was opened.
   *
   * @param database says what has replaced an unusable database; null if it was usable or not
   *     needed
   */
  record Recovered(@Nullable String database, Reconciliation.Result files) {}

  /** Takes over the lock on the directory's root. */
  OpenDirectory(LocalServices library, DirectoryLock lock, Options options) throws IOException {
    parts.push(lock);
    try {
      this.library = library;
      this.layout = new DirectoryLayout(library.directory());
      DatabaseFile database = new DatabaseFile(layout, library);
      String problem = null;
      Names found = null;
      try {
        found = database.open();
      } catch (DatabaseFile.UnusableException e) {
        if (!options.repairs()) {
          throw e;
        }
        problem = layout.relative(layout.database()) + " was " + e.what();
      }
      if (found != null) {
        parts.push(found);
      }
      FileTrees.delete(layout.scratch());
      DirectoryOwner.createDirectories(layout.scratch());
      String image = found == null ? database.findImage() : new DirectoryRow(found).image();
      StoredVersions contents = own(StoredVersions.of(library, image));
      StoredVersions saved = own(StoredVersions.of(library, DirectoryCheckpoint.imageFor(image)));
      boolean rollsBack = found == null || options.repairs();
      try (DirectoryCheckpoint checkpoint = rollsBack ? checkpoint(saved, options) : null) {
        Names names =
            found != null
                ? found
                : own(database.replace(saved, checkpoint, image, options.user(), options.group()));
        database.saveImage(image);
        OpenFiles files = openFiles(names, contents, saved, options.clock());
        Reconciliation reconciliation = new Reconciliation(files, contents);
        this.recovered =
            new Recovered(
                problem == null ? null : problem + replacement(checkpoint),
                rollsBack
                    ? reconciliation.runWithRollback(checkpoint, found == null)
                    : reconciliation.run());
        Cancellation cancellation = new Cancellation();
        this.checkpoints =
            new Checkpoints(
                files,
                new UnusedFiles(names, files.host()),
                new FileStorer(files, contents, cancellation),
                contents,
                saved,
                cancellation,
                layout.scratch());
      }
      this.reclaimer = new Reclaimer(checkpoints, options.notes());
      files().host().onShortage(reclaimer::makeRoom);
    } catch (IOException | RuntimeException e) {
      closeParts();
      throw e;
    }
  }

  /** Opens or creates the directory, waiting a while for another process to close it. */
  public static OpenDirectory open(LocalServices library, Options options) throws IOException {
    return new OpenDirectory(library, DirectoryAccess.lock(library), options);
  }

  private <T extends Closeable> T own(T part) {
    parts.push(part);
    return part;
  }

  /** A repair has already tried to recover a damaged checkpoint, and must do without it. */
  private @Nullable DirectoryCheckpoint checkpoint(StoredVersions saved, Options options)
      throws IOException {
    try {
      return DirectoryCheckpoint.open(saved, layout.scratch());
    } catch (StoreException | DamagedVersionException e) {
      if (!options.repairs()) {
        throw new LibraryException(
            "the checkpoint of the live directory is damaged; run 'intarsia repair'", e);
      }
      return null;
    }
  }

  private static String replacement(@Nullable DirectoryCheckpoint checkpoint) {
    return checkpoint == null
        ? ", and there is no usable checkpoint, so the live directory has lost its names"
        : ", so the live directory has the names and permissions of its checkpoint from "
            + checkpoint.version().created().truncatedTo(ChronoUnit.SECONDS);
  }

  private OpenFiles openFiles(
      Names names, StoredVersions contents, StoredVersions saved, LongSupplier clock)
      throws IOException {
    DirectoryOwner.createDirectories(layout.written());
    names.prepareChanges();
    DirectoryRow row = new DirectoryRow(names);
    if (!row.isSaved() || row.checkpoint() != DirectoryCheckpoint.newestNumber(saved)) {
      names.markChanged();
    }
    row.setSaved(false);
    parts.push(() -> row.setSaved(!names.isChanged()));
    return own(
        new OpenFiles(names, new HostFiles(layout.written()), contents, new PendingWrites(clock)));
  }

  public OpenFiles files() {
    return checkpoints.files();
  }

  public Checkpoints checkpoints() {
    return checkpoints;
  }

  public Reclaimer reclaimer() {
    return reclaimer;
  }

  Recovered recovered() {
    return recovered;
  }

  /** What a user must know about the state in which the directory was found. */
  public List<String> warnings() throws IOException {
    List<String> warnings = new ArrayList<>();
    String lostAndFound = recovered.files().lostAndFound();
    if (lostAndFound != null) {
      warnings.add(lostAndFound);
    }
    List<Node> unreadable = recovered.files().unreadable();
    if (!unreadable.isEmpty()) {
      warnings.add(
          "the data of %s%s is missing; unmount the directory, and run 'intarsia repair'"
              .formatted(
                  reports().path(unreadable.getFirst()),
                  unreadable.size() == 1 ? "" : " and of " + (unreadable.size() - 1) + " more"));
    }
    return warnings;
  }

  DirectoryReports reports() {
    return new DirectoryReports(
        new DatabaseFile(layout, library),
        new FileCheck(files().names(), files().host(), checkpoints.contents()));
  }

  /** Takes no checkpoint. */
  @Override
  public void close() throws IOException {
    closeParts();
  }

  private void closeParts() throws IOException {
    if (!parts.isEmpty()) {
      Closeable last = parts.pop();
      try (Closeable _ = this::closeParts) {
        last.close();
      }
    }
  }
}
