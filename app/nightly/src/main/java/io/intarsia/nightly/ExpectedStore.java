package io.intarsia.nightly;

import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.settings.JobStoreSettings;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.store.Store;
import java.io.IOException;
import java.util.List;

/** Keeps the job from using a new store where a disk with the real one should be mounted. */
public record ExpectedStore(NightlySettings settings, NightlyHost host, StoreConnection store) {

  /**
   * Opens the store, and remembers it.
   *
   * @param mayCreate false if before-job has failed
   */
  void open(Step step, boolean mayCreate) throws IOException {
    if (mayCreate && isYetToBeCreated()) {
      requireNoKey();
      new StepCommands(settings, host).require(step, List.of("init"));
    }
    String id = check();
    try {
      new HostState(settings).setStoreId(id);
    } catch (IOException e) {
      step.note(
          "cannot remember the store, so a replacement would go unnoticed: "
              + Failure.of(e).message());
    }
  }

  /**
   * Only the packaged store is created, and only once. Any other that is missing may be on an
   * unmounted disk.
   */
  boolean isYetToBeCreated() throws IOException {
    return isNew() && settings.isDefault(Key.STORE);
  }

  /** Whether the store's directory has no store. Fails if it had one in an earlier run. */
  public boolean isNew() throws IOException {
    JobStoreSettings place = settings.store();
    if (place.recoverFrom() != null
        || store.bounded(() -> !place.isDirectory() || Store.exists(place.path()))) {
      return false;
    }
    if (!new HostState(settings).storeId().isEmpty()) {
      throw unexpected("is missing");
    }
    return true;
  }

  /** The job creates only unencrypted stores. */
  void requireNoKey() throws LibraryException {
    if (settings.store().keyFile() != null
        || !settings.environment().getOrDefault("INTARSIA_KEY_COMMAND", "").isEmpty()) {
      throw new LibraryException(
          "a key is configured, but there is no store in "
              + settings.store().location()
              + "; create one with 'intarsia init --encrypt'");
    }
  }

  /** Returns the store's ID, or fails if the store is new to this host and another was here. */
  public String check() throws IOException {
    String id = store.call(library -> library.backups().storeId());
    String expected = new HostState(settings).storeId();
    if (!expected.isEmpty() && !expected.equals(id) && !wasUsedBefore()) {
      throw unexpected("has been replaced by a new one");
    }
    return id;
  }

  /** Several disks, each with a store, may take turns at one mount point. */
  private boolean wasUsedBefore() throws IOException {
    return store.call(library -> library.backups().runsOn(host.name())).stream()
        .flatMap(run -> run.steps().stream())
        .anyMatch(step -> step.vm() != null && step.outcome() == NightlyStep.Outcome.OK);
  }

  private LibraryException unexpected(String what) {
    return new LibraryException(
        ("the store that this host backs up to, %s, %s; check that its disk is mounted. To start"
                + " over with a new store, run the job once with --new-store")
            .formatted(settings.store().location(), what));
  }
}
