package io.intarsia.nightly.setup;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.command.MirrorAddress;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.mirror.Rclone;
import io.intarsia.mirror.Remote;
import io.intarsia.nightly.NightlyHost;
import io.intarsia.nightly.settings.EditedFile;
import io.intarsia.nightly.settings.JobStoreSettings;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Begins and ends a recovery from a mirror, which lasts while {@link Key#RECOVER_FROM} is set. */
record RecoverySetup(
    SettingsDraft draft,
    SetupRequest request,
    Function<NightlySettings, NightlyHost> hosts,
    Consumer<String> warnings) {
  static final String ADVICE =
      "to recover from a mirror, choose 'Restore from a mirror' in Cockpit, or set recover-from";

  static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

  /** Changes and checks the draft. Returns whether a recovery provides the store. */
  boolean prepare() throws IOException {
    JobStoreSettings store = draft.settings().store();
    String mirror = store.recoverFrom();
    if (mirror == null) {
      if (hasKey()) {
        throw new LibraryException("recovery-key requires recover-from");
      }
      if (draft.hasChanged(Key.RECOVER_FROM) && !Store.exists(store.path())) {
        abandon(store);
        return true;
      }
      return false;
    }
    boolean isChosen = Stream.of(Key.RECOVER_FROM, Key.STORE).anyMatch(draft::hasChanged);
    if (isChosen) {
      requireRoom(store, mirror);
    }
    if (isChosen || hasKey() || draft.hasChanged(Key.KEY_FILE)) {
      open(mirror);
    }
    return true;
  }

  /**
   * Begins a recovery if a mirror of the new store already holds one, because the new store could
   * never update it. Returns whether it did.
   */
  boolean replacesNewStore() throws IOException {
    if (draft.hasChanged(Key.STORE) && !draft.hasChanged(Key.MIRROR)) {
      return false; // a host that starts over
    }
    for (String mirror : draft.settings().destinations(Key.MIRROR)) {
      if (holdsStore(mirror)) {
        String found = new MirrorAddress(mirror) + " already holds backups";
        if (request.isTrue(SetupRequest.ENCRYPT)) {
          throw new LibraryException(found + ", and a new store needs an empty mirror; " + ADVICE);
        }
        draft.set(Key.RECOVER_FROM, mirror);
        prepare();
        warnings.accept(found + ", so no store was created, and a recovery from it has begun");
        return true;
      }
    }
    return false;
  }

  private boolean holdsStore(String mirror) {
    Rclone rclone = new Rclone(draft.settings().environment(), PROBE_TIMEOUT);
    try {
      return Remote.isLocal(mirror)
          ? Store.exists(Path.of(mirror))
          : new Remote(rclone, mirror, RateLimit.NONE).holdsStore();
    } catch (IOException e) {
      DebugLog.ignored("cannot list the mirror", e); // --test reports it
      return false;
    }
  }

  private static void requireRoom(JobStoreSettings store, String mirror) throws IOException {
    if (!store.isDirectory() || Store.exists(store.path())) {
      throw new LibraryException(
          "the mirror cannot be downloaded to %s; choose a new or empty directory as the store"
              .formatted(store.location()));
    }
    if (Remote.isLocal(mirror)) {
      Path from = Remote.realPath(mirror);
      Path to = Remote.realPath(store.location());
      if (from.startsWith(to) || to.startsWith(from)) {
        throw new LibraryException(
            "the store and the mirror cannot be inside each other; choose another directory as the"
                + " store");
      }
    }
    StoreSetup.requireMounted(store.path());
  }

  /** Checks the key. This also builds the catalog, which may take too long for a status. */
  private void open(String mirror) throws IOException {
    if (request.isTrue(SetupRequest.ENCRYPT)) {
      throw new LibraryException("a recovered store keeps the encryption of its mirror");
    }
    if (MirrorAddress.parse(mirror) == null) {
      throw new LibraryException(
          Store.exists(Path.of(mirror))
              ? mirror + " is a store, not a mirror; choose it as the store in the settings"
              : "no mirror was found; enter a directory on a mounted disk, or an rclone path such"
                  + " as s3:bucket/intarsia");
    }
    StoreBackend place = hosts.apply(draft.settings()).openMirror(new MirrorAddress(mirror));
    try (LibraryServices library =
        LocalServices.of(Libraries.open(place, () -> secret(place), Principal.ofProcess()))) {
      library.list();
      if (!StoreKeys.exist(place)) {
        if (hasKey()) {
          throw new LibraryException(place.name() + " is not encrypted; leave the key empty");
        }
        draft.set(Key.KEY_FILE, "");
      } else if (hasKey()) {
        // With the ID in its name, the file cannot replace the key of another store.
        String name = "recovery-" + library.backups().storeId() + ".key";
        draft.set(Key.KEY_FILE, draft.path().resolveSibling(name).toString());
      }
    }
  }

  private boolean hasKey() {
    return !request.list(SetupRequest.RECOVERY_KEY).isEmpty();
  }

  private Secret secret(StoreBackend mirror) throws IOException {
    if (hasKey()) {
      return Secret.of(request.text(SetupRequest.RECOVERY_KEY).getBytes(StandardCharsets.UTF_8));
    }
    NightlySettings settings = draft.settings();
    Path file = settings.store().keyPath();
    if (!StoreSetup.key(settings).isConfigured() || (file != null && Files.notExists(file))) {
      throw new LibraryException(
          "%s holds encrypted backups; enter their recovery key under 'Restore from a mirror' in Cockpit, or set key-file"
              .formatted(mirror.name()));
    }
    return StoreSetup.key(settings).secret();
  }

  /** The key's file stays, because a VM may still be running from the mirror. */
  private void abandon(JobStoreSettings store) throws IOException {
    if (request.isTrue(SetupRequest.TIMER)) {
      throw new LibraryException("the job cannot resume until the store has been downloaded");
    }
    if (store.keyFile() != null && !request.has(Key.KEY_FILE.text())) {
      draft.set(Key.KEY_FILE, "");
      warnings.accept(
          "the mirror's key remains in %s; delete it once no VM runs from the mirror"
              .formatted(store.keyFile()));
    }
  }

  void saveKey() throws IOException {
    if (hasKey()) {
      new EditedFile(Path.of(draft.settings().get(Key.KEY_FILE)))
          .save(request.text(SetupRequest.RECOVERY_KEY) + "\n", EditedFile.PRIVATE);
    }
  }
}
