package io.intarsia.nightly.setup;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.mirror.LocalDisks;
import io.intarsia.mirror.PlainMirrors;
import io.intarsia.mirror.Rclone;
import io.intarsia.mirror.Remote;
import io.intarsia.nightly.HostState;
import io.intarsia.nightly.settings.EditedFile;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the job's store, or checks that an existing one suits the settings. */
record StoreSetup(SettingsDraft draft, SetupRequest request, Consumer<String> warnings) {
  private static final int KEY_BYTES = 32;

  /** Whether the store is a directory that has yet to be created, rather than to be mounted. */
  private static boolean isNew(NightlySettings settings) throws IOException {
    return settings.store().isDirectory()
        && !Store.exists(settings.store().path())
        && new HostState(settings).storeId().isEmpty();
  }

  static KeyInput key(NightlySettings settings) {
    return new KeyInput(
        settings.store().keyPath(),
        Streams.silent(OutputStream.nullOutputStream(), settings.environment()),
        _ -> {});
  }

  /** Changes and checks the draft. Returns whether the store is to be created. */
  boolean prepare() throws IOException {
    NightlySettings settings = draft.settings();
    boolean encrypts = request.isTrue(SetupRequest.ENCRYPT);
    boolean isChosen = encrypts || draft.hasChanged(Key.STORE) || draft.hasChanged(Key.KEY_FILE);
    if (!settings.store().isDirectory()) {
      if (encrypts || settings.isOn(Key.MIRROR)) {
        throw new LibraryException(
            (encrypts ? "encrypt" : "mirror") + " requires a store that is a local directory");
      }
      return false;
    }
    boolean isNeeded =
        isChosen || request.has(Key.STORE.text()) || request.isTrue(SetupRequest.TIMER);
    if (isNeeded) {
      requireNoMirror(settings.store().location());
    }
    boolean creates = isNeeded && isNew(settings);
    if (creates && settings.general().beforeJob() != null) {
      if (isChosen) {
        throw new LibraryException(
            "before-job may mount a disk for %s; mount it, create the store with 'intarsia init', and try again"
                .formatted(settings.store().path()));
      }
      return false;
    }
    if (creates) {
      requireMounted(settings.store().path());
      if (encrypts && !key(settings).isConfigured()) {
        draft.set(Key.KEY_FILE, defaultKeyFile().toString());
      }
    } else if (isChosen) {
      // A request that created the store, but could not save the settings, can be repeated.
      if (encrypts && !key(settings).isConfigured() && Files.exists(defaultKeyFile())) {
        draft.set(Key.KEY_FILE, defaultKeyFile().toString());
      }
      checkExisting(draft.settings(), encrypts);
      if (encrypts) {
        warnings.accept(
            "the store already exists, so its recovery key cannot be shown again; if you lack it,"
                + " keep a copy of the store's key away from this host");
      }
    }
    if (draft.hasChanged(Key.MIRROR)
        && !key(draft.settings()).isConfigured()
        && !acceptsPlainMirrors()) {
      for (String mirror : settings.general().mirror().destinations()) {
        requireDecision(settings, mirror);
      }
    }
    return creates;
  }

  private boolean acceptsPlainMirrors() throws LibraryException {
    return request.has(SetupRequest.ENCRYPT) && !request.isTrue(SetupRequest.ENCRYPT);
  }

  private static void requireDecision(NightlySettings settings, String mirror)
      throws LibraryException {
    Remote remote =
        new Remote(
            new Rclone(settings.environment(), RecoverySetup.PROBE_TIMEOUT),
            mirror,
            RateLimit.NONE);
    boolean isUndecided;
    try {
      isUndecided = new PlainMirrors(settings.store().path()).isUndecided(remote);
    } catch (IOException e) {
      DebugLog.ignored("cannot examine the mirror", e); // --test and the job report it
      return;
    }
    if (isUndecided) {
      throw new LibraryException(
          "the provider of %s could read all backups; encrypt a new store (encrypt=true), use an rclone crypt remote, or let the provider read them (encrypt=false)"
              .formatted(remote));
    }
  }

  /** Records {@code encrypt=false} in a plain store, once that exists. */
  void recordDecision() throws IOException {
    NightlySettings settings = draft.settings();
    if (acceptsPlainMirrors()
        && settings.store().isDirectory()
        && !key(settings).isConfigured()
        && Store.exists(settings.store().path())) {
      new PlainMirrors(settings.store().path()).accept();
    }
  }

  /** Opening a mirror as a store would write to it. */
  static void requireNoMirror(String store) throws LibraryException {
    MirrorAddress mirror = store.isEmpty() ? null : MirrorAddress.parse(store);
    if (mirror != null) {
      throw new LibraryException(
          "%s cannot be the store, because it is %s; %s"
              .formatted(
                  mirror,
                  mirror.isDirectory() ? "a mirror" : "an rclone path",
                  RecoverySetup.ADVICE));
    }
  }

  private Path defaultKeyFile() {
    return draft.path().resolveSibling("backup.key");
  }

  static void requireMounted(Path store) throws IOException {
    Path point = new LocalDisks(List.of(store)).unusedMountPoint(Path.of("/etc/fstab"));
    if (point != null) {
      throw new LibraryException(
          "cannot create the store %s, because %s is not mounted".formatted(store, point));
    }
  }

  private static void checkExisting(NightlySettings settings, boolean encrypts) throws IOException {
    Path store = settings.store().path();
    if (!Store.exists(store)) {
      throw new LibraryException(
          "this host has backed up to %s, but the store is missing; mount its disk, or choose another directory"
              .formatted(store));
    }
    boolean isEncrypted = Store.header(StoreBackend.of(store)).isEncrypted();
    if (encrypts && !isEncrypted) {
      throw new LibraryException(
          "the store %s exists, and cannot be encrypted in place; choose another directory"
              .formatted(store));
    }
    if (isEncrypted && !key(settings).isConfigured()) {
      throw new LibraryException(
          "the store %s is encrypted; set key-file to a file with its key".formatted(store));
    }
    try (Library library = Libraries.open(store, key(settings))) {
      library.list();
    }
  }

  /** Returns the recovery key; null unless the settings have a key. */
  @Nullable String create() throws IOException {
    NightlySettings settings = draft.settings();
    if (!key(settings).isConfigured()) {
      Libraries.create(settings.store().path(), StoreOptions.DEFAULT).close();
      return null;
    }
    Path keyFile = Path.of(settings.get(Key.KEY_FILE));
    if (request.isTrue(SetupRequest.ENCRYPT)
        && settings.store().keyFile() != null
        && Files.notExists(keyFile)) {
      byte[] key = new byte[KEY_BYTES];
      new SecureRandom().nextBytes(key);
      new EditedFile(keyFile).save(HexFormat.of().formatHex(key) + "\n", EditedFile.PRIVATE);
    }
    Libraries.Encrypted created =
        Libraries.createEncrypted(
            settings.store().path(), StoreOptions.DEFAULT, key(settings).newSecret());
    try {
      created.library().close();
    } catch (IOException e) {
      warnings.accept("cannot close the new store: " + Failure.of(e).message());
    }
    return created.recoveryKey();
  }
}
