package io.intarsia.store;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.error.StoreExistsException;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A store in a directory of this host. */
record DirectoryLocation(Path root) implements StoreBackend {
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rwx------");
  private static final List<String> DATA = List.of("packs", "records");

  /** Directory sizes, keyed by path and mtime: these files are never modified in place. */
  private static final RecentlyUsed<List<Object>, Long> SIZES = new RecentlyUsed<>(4096);

  private static final Pattern IMMUTABLE = Pattern.compile("records|(packs|heal)/[0-9a-f]{2}");

  @Override
  public void prepare() throws IOException {
    FileAttribute<?> ownerOnly = PosixFilePermissions.asFileAttribute(OWNER_ONLY);
    Files.createDirectories(root, ownerOnly);
    checkEmpty();
    makePrivate();
    for (String directory : StoreFile.REQUIRED_DIRECTORIES) {
      DirectoryOwner.give(Files.createDirectories(root.resolve(directory), ownerOnly));
    }
    DirectoryBlobs.syncDirectory(root);
    Path parent = root.toAbsolutePath().getParent();
    if (parent != null) {
      DirectoryBlobs.syncDirectory(parent);
    }
  }

  /** The files in the store rely on this. */
  private void makePrivate() throws IOException {
    if (Files.getPosixFilePermissions(root).equals(OWNER_ONLY)) {
      return;
    }
    try {
      Files.setPosixFilePermissions(root, OWNER_ONLY);
    } catch (FileSystemException e) {
      if (Errno.EROFS.caused(e)) {
        throw e;
      }
      throw new IOException(
          "cannot make %s private; create the store in a new subdirectory, or make your user the owner with chown or the mount options"
              .formatted(root),
          e);
    }
  }

  /** Ignores housekeeping files, and those left by an interrupted creation. */
  private void checkEmpty() throws IOException {
    try (DirectoryStream<Path> entries = HousekeepingFiles.listOthers(root)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        boolean isData = DATA.contains(name) && hasEntries(name); // the store has no header
        boolean isLeftOver =
            StoreFile.REQUIRED_DIRECTORIES.contains(name)
                || name.equals("reserve")
                || isUnusedKey(name);
        if (isData || !isLeftOver) {
          throw new StoreExistsException(root, name);
        }
      }
    }
  }

  /** Keys that nothing was encrypted with. */
  private boolean isUnusedKey(String name) throws IOException {
    return name.startsWith("keys") && !hasEntries("records") && !hasEntries("packs");
  }

  private boolean hasEntries(String directory) throws IOException {
    try {
      return HousekeepingFiles.hasOthers(root.resolve(directory));
    } catch (NoSuchFileException e) {
      return true; // not left by an interrupted creation
    }
  }

  @Override
  public Coordination coordination() throws IOException {
    return new LocalCoordination(root);
  }

  @Override
  public BlobStore blobs(String session) {
    return new DirectoryBlobs(root, session);
  }

  @Override
  public Reserve reserve() {
    return new FileReserve(root.resolve(FileReserve.FILE), Reserve.LENGTH);
  }

  @Override
  public Path directory() {
    return root;
  }

  @Override
  public boolean exists() {
    return Files.isRegularFile(root.resolve(StoreHeaderFile.KEY))
        || Files.isRegularFile(root.resolve(StoreHeaderFile.COPY));
  }

  @Override
  public long storedBytes(String folder) throws IOException {
    return walk(root.resolve(folder));
  }

  private static boolean isHousekeeping(Path entry, Path top) {
    return !entry.equals(top) && HousekeepingFiles.matches(entry);
  }

  private long walk(Path top) throws IOException {
    long[] bytes = new long[1];
    Files.walkFileTree(
        top,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
              throws IOException {
            if (isHousekeeping(folder, top)) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Instant changed = attributes.lastModifiedTime().toInstant();
            if (!folder.equals(top)
                && IMMUTABLE.matcher(root.relativize(folder).toString()).matches()
                && changed.isBefore(Instant.now().minusSeconds(10))) { // timestamps are coarse
              bytes[0] += SIZES.get(List.of(folder, changed), () -> walk(folder));
              return FileVisitResult.SKIP_SUBTREE;
            }
            // pending writes, which are sparse, and cached frames are not stored data
            return folder.equals(root.resolve("live"))
                    || folder.equals(root.resolve(StoreFile.LIVE_DIRECTORY.folder()))
                    || folder.equals(root.resolve(CacheDirectory.NAME))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes[0] += isHousekeeping(file, top) ? 0 : attributes.size();
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException || isHousekeeping(file, top)) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
    return bytes[0];
  }
}
