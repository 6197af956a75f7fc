package io.intarsia.library;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.StoreCatalog;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.NoSuchStoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens and creates libraries. */
public final class Libraries {
  private Libraries() {}

  /**
   * Starts loading slow dependencies in background threads. A program can call this before it
   * parses its command line, so that opening a library afterwards is faster.
   *
   * @param checkIn whether a disk will be checked in
   */
  public static void prepare(boolean checkIn) {
    if (checkIn) {
      Threads.ahead("load-holes", FileSource::loadHoleDetection);
    }
    Threads.ahead("load-catalog", StoreCatalog::load);
  }

  /**
   * Creates a store.
   *
   * @param chunkSize in bytes, a power of two from 4 KiB to 4 MiB
   * @throws io.intarsia.store.error.StoreExistsException if the directory is not empty
   */
  public static Library create(Path store, int chunkSize) throws IOException {
    return create(store, StoreOptions.ofChunkSize(chunkSize));
  }

  /**
   * Creates a store with the given options.
   *
   * @throws io.intarsia.store.error.StoreExistsException if the directory is not empty
   */
  public static Library create(Path store, StoreOptions options) throws IOException {
    return create(StoreLocation.of(LocalPath.ofStore(store)), options);
  }

  /** Creates a store at any location, such as a cluster. */
  public static Library create(StoreLocation store, StoreOptions options) throws IOException {
    return new LocalLibrary(new Workspace(Store.create(StoreBackend.of(store), options)));
  }

  /** A newly created encrypted library and its recovery key. */
  public record Encrypted(Library library, String recoveryKey) {}

  /**
   * Creates an encrypted store.
   *
   * @param first the first secret that unlocks the store
   * @throws io.intarsia.store.error.StoreExistsException if the directory is not empty
   */
  public static Encrypted createEncrypted(Path store, StoreOptions options, Secret first)
      throws IOException {
    return createEncrypted(StoreLocation.of(LocalPath.ofStore(store)), options, first);
  }

  /** Creates an encrypted store at any location, such as a cluster. */
  public static Encrypted createEncrypted(StoreLocation store, StoreOptions options, Secret first)
      throws IOException {
    Store.Encrypted created = Store.createEncrypted(StoreBackend.of(store), options, first);
    return new Encrypted(new LocalLibrary(new Workspace(created.store())), created.recoveryKey());
  }

  /**
   * Opens an existing store. Nothing is written until a modifying method is called.
   *
   * @throws NoSuchStoreException if there is no store
   * @throws LibraryException if this user cannot access the directory, or the store's header is
   *     missing
   */
  public static Library open(Path store) throws IOException {
    return open(store, KeySource.NONE);
  }

  /**
   * Opens an existing store that may be encrypted.
   *
   * @param keys supplies the key if the store is encrypted
   */
  public static Library open(Path store, KeySource keys) throws IOException {
    return open(StoreLocation.of(store), keys, Principal.ofProcess());
  }

  /**
   * Opens an existing store at any location on behalf of a user.
   *
   * @param keys supplies the key if the store is encrypted
   * @param principal the user whose permissions apply and who owns new images
   */
  public static Library open(StoreLocation store, KeySource keys, Principal principal)
      throws IOException {
    if (!store.exists()) {
      throw missing(store);
    }
    return new LocalLibrary(
        new Workspace(StoreBackend.of(store), keys, new ImagePermissions(principal)));
  }

  /**
   * Opens the same store for another user, reusing the keys. The two libraries are closed
   * independently.
   *
   * @param library must have been opened by this class
   */
  public static Library forUser(Library library, Principal principal) {
    try {
      return LocalServices.of(library).forUser(principal);
    } catch (LibraryException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Returns the exception that explains why no store can be opened at a location. */
  private static IOException missing(StoreLocation location) throws IOException {
    Path store = location.directory();
    if (!Files.exists(store.resolve("store")) && !Files.notExists(store.resolve("store"))) {
      return new LibraryException(
          "cannot read the store "
              + store
              + ": permission denied; run as the store's owner, or specify another with --store");
    }
    if (Files.exists(store.resolve("restoring/lock"))) {
      return new LibraryException(
          "the restore of %s is unfinished; run 'intarsia mirror --restore REMOTE' again"
              .formatted(store));
    }
    if (hasEntries(store.resolve("packs")) || hasEntries(store.resolve("records"))) {
      return new LibraryException(
          "the header of the store "
              + store
              + " is missing: restore the file 'store' or 'store.copy' from a backup of the store");
    }
    return new NoSuchStoreException(location.name());
  }

  private static boolean hasEntries(Path directory) throws IOException {
    return Files.isDirectory(directory) && HousekeepingFiles.hasOthers(directory);
  }
}
