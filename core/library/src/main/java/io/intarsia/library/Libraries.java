package io.intarsia.library;

import io.intarsia.bytes.FileSource;
import io.intarsia.bytes.HostFileSystem;
import io.intarsia.catalog.Image;
import io.intarsia.library.boot.Boots;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.NamesakeChange;
import io.intarsia.library.live.StoreHosts;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.StoredFindings;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.StoreCatalog;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.NoSuchStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens and creates libraries. */
public final class Libraries {
  private Libraries() {}

  /**
   * Starts, on threads of its own, to load what a library needs and takes long to load: for a
   * program that is about to open one and has its command line to read first.
   *
   * @param checkIn whether a disk is going to be checked in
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
   * @throws io.intarsia.store.error.StoreExistsException when the directory holds something already
   */
  public static Library create(Path store, int chunkSize) throws IOException {
    return create(store, StoreOptions.ofChunkSize(chunkSize));
  }

  /**
   * Creates a store with other sizes.
   *
   * @throws io.intarsia.store.error.StoreExistsException when the directory holds something already
   */
  public static Library create(Path store, StoreOptions options) throws IOException {
    return create(StoreLocation.of(LocalPath.ofStore(store)), options);
  }

  /** The same, in another place than a directory. */
  public static Library create(StoreLocation store, StoreOptions options) throws IOException {
    return new LocalLibrary(new Workspace(Store.create(store, options)));
  }

  /** An encrypted library that was just created. */
  public record Encrypted(Library library, String recoveryKey) {}

  /**
   * Creates an encrypted store.
   *
   * @param first opens it from now on
   * @throws io.intarsia.store.error.StoreExistsException when the directory holds something already
   */
  public static Encrypted createEncrypted(Path store, StoreOptions options, Secret first)
      throws IOException {
    return createEncrypted(StoreLocation.of(LocalPath.ofStore(store)), options, first);
  }

  /** The same, in another place than a directory. */
  public static Encrypted createEncrypted(StoreLocation store, StoreOptions options, Secret first)
      throws IOException {
    Store.Encrypted created = Store.createEncrypted(store, options, first);
    return new Encrypted(new LocalLibrary(new Workspace(created.store())), created.recoveryKey());
  }

  /**
   * Opens a store that exists. Nothing is written until a method that changes something is called.
   *
   * @throws NoSuchStoreException when there is no store
   * @throws LibraryException when this user may not look for one there, or its header is gone
   */
  public static Library open(Path store) throws IOException {
    return open(store, KeySource.NONE);
  }

  /**
   * The same, of a store that may be encrypted.
   *
   * @param keys asked if it is
   */
  public static Library open(Path store, KeySource keys) throws IOException {
    return open(StoreLocation.of(store), keys, Principal.ofProcess());
  }

  /**
   * The same, on behalf of a user, and of a store that may lie elsewhere than in a directory.
   *
   * @param keys asked if the store is encrypted
   * @param principal owns the images that are new
   */
  public static Library open(StoreLocation store, KeySource keys, Principal principal)
      throws IOException {
    if (!store.exists()) {
      throw missing(store);
    }
    return new LocalLibrary(new Workspace(store, keys, new ImageRights(principal)));
  }

  /**
   * The same library on behalf of another user, with the keys that it was opened with. Each is
   * closed by itself.
   *
   * @param library was made by this class
   */
  public static Library forUser(Library library, Principal principal) {
    return ((LocalLibrary) library).forUser(principal);
  }

  /**
   * The user on whose behalf a library works.
   *
   * @param library was made by this class
   */
  public static Principal principal(Library library) {
    return ((LocalLibrary) library).principal();
  }

  /**
   * Whether a library's store is encrypted.
   *
   * @param library was made by this class
   */
  public static boolean isEncrypted(Library library) throws IOException {
    return ((LocalLibrary) library).isEncrypted();
  }

  /**
   * What services keep in the store of a library.
   *
   * @param library was made by this class, for an administrator
   */
  public static ServiceFiles serviceFiles(Library library) throws IOException {
    return ((LocalLibrary) library).serviceFiles();
  }

  /**
   * Gives the images and rights of one name of a user to another name.
   *
   * @param library was made by this class, for an administrator
   * @throws LibraryException if the user has live images
   */
  public static void renameUser(Library library, String from, String to) throws IOException {
    ((LocalLibrary) library).rename(new NamesakeChange(from, to));
  }

  /**
   * What starts of versions read.
   *
   * @param library was made by this class
   */
  public static Boots boots(Library library) {
    return ((LocalLibrary) library).boots();
  }

  /**
   * The hosts, nodes and servers that share the store of a library.
   *
   * @param library was made by this class
   */
  public static StoreHosts hosts(Library library) {
    return ((LocalLibrary) library).hosts();
  }

  /**
   * What scans have found.
   *
   * @param library was made by this class
   */
  public static StoredFindings findings(Library library) {
    return ((LocalLibrary) library).findings();
  }

  /**
   * How a whole library stands: damage, bases and room.
   *
   * @param library was made by this class
   */
  public static Overview overview(Library library) throws IOException {
    return ((LocalLibrary) library).overview();
  }

  /**
   * The images of a library as its catalog has them, by name. That is faster than {@link
   * Library#list}.
   *
   * @param library was made by this class
   */
  public static Map<String, Image> images(Library library) throws IOException {
    return ((LocalLibrary) library).images();
  }

  /** Why there is no store to open. */
  private static IOException missing(StoreLocation location) throws IOException {
    Path store = location.directory();
    if (!Files.exists(store.resolve("store")) && !Files.notExists(store.resolve("store"))) {
      return new LibraryException(
          "cannot read the store "
              + store
              + ": only its owner has permission; specify another store with --store");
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
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.findAny().isPresent();
    }
  }

  /**
   * The name of the file system that a store lies on, if other hosts may write to it at the same
   * time; else null. Such a store is safe from one host only: SQLite shares its log through memory,
   * and the other hosts see changed directories late.
   */
  public static @Nullable String sharedFileSystem(Path store) throws IOException {
    return HostFileSystem.sharedName(store);
  }
}
