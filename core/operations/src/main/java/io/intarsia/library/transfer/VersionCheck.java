package io.intarsia.library.transfer;

import io.intarsia.bytes.table.ScratchLongs;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.FilePieces;
import io.intarsia.library.manifest.FileRecipe;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.gc.ReferenceWalk;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Validates every new object of a received version by parsing it as readers will. Hashes prove that
 * the data is intact, but not that it describes a valid disk.
 */
final class VersionCheck {
  /** The limit for file names, counting a shared directory once for each parent. */
  private static final long MAX_NAMES = 1L << 32;

  private final ChunkReader reader;
  private final IndexView index;
  private final ObjectSource objects;

  /** The objects that were checked, and those of the versions that already existed. */
  private final FingerprintSet checked;

  private final FingerprintSet counted = new FingerprintSet();

  /** The number of entries in and below each directory of {@link #counted}. */
  private final ScratchLongs counts = new ScratchLongs();

  /** The local names in {@code verified} need no check. The others are added to it. */
  VersionCheck(ChunkReader reader, IndexView index, FingerprintSet verified) {
    this.reader = reader;
    this.index = index;
    this.objects = reader::readObject;
    this.checked = verified;
  }

  /** Validates a version and returns the size of its disks; throws {@link LibraryException}. */
  long check(Fingerprint manifest) throws IOException {
    try {
      checkReferences(manifest);
      ImageManifest image = ImageManifest.get(objects, manifest);
      if (image.disks().isEmpty()) {
        throw new InvalidObjectException("the manifest lists no disks");
      }
      long bytes = 0;
      for (Fingerprint disk : image.disks()) {
        bytes += checkDisk(DiskManifest.get(objects, disk));
      }
      for (PlaceEntry place : image.volumes()) {
        checkFileSystem(place.fileSystem());
      }
      for (PlaceEntry place : image.inFiles()) {
        checkFileSystem(place.fileSystem());
      }
      checkFileSystem(image.attachments());
      if (image.file() != null) {
        checkRecipe(FileRecipe.get(objects, image.file()));
      }
      return bytes;
    } catch (InvalidObjectException | IllegalArgumentException e) {
      throw new LibraryException("the received data is not a valid version: " + e.getMessage(), e);
    }
  }

  /**
   * Follows all references as gc does, including those that no reader needs. A dangling reference
   * would stop gc for the whole store.
   */
  private void checkReferences(Fingerprint manifest) throws IOException {
    new ReferenceWalk(reader)
        .walk(
            manifest,
            new ReferenceWalk.Visitor() {
              @Override
              public boolean object(Fingerprint name, StoredObject object, int depth)
                  throws IOException {
                for (Fingerprint below : object.objectRefs()) {
                  requireObject(below, true);
                }
                return true;
              }

              @Override
              public void chunk(Fingerprint chunk, Fingerprint referrer) throws IOException {
                requireObject(chunk, false);
              }
            });
  }

  private void requireObject(Fingerprint name, boolean isObject) throws IOException {
    if (index.isObject(name) != isObject) {
      throw new InvalidObjectException("a reference points to an object of the wrong type");
    }
  }

  /** Whether an object is still to be checked. */
  private boolean isNew(Fingerprint object) {
    return checked.add(object);
  }

  private long checkDisk(DiskManifest disk) throws IOException {
    for (DiskManifest.PartitionEntry partition : disk.partitions()) {
      checkFileSystem(partition.fileSystem());
    }
    checkMap(disk.blockMap(objects));
    return disk.size();
  }

  private void checkRecipe(FileRecipe recipe) throws IOException {
    checkMap(recipe.restMap(objects));
    for (FileRecipe.Part part : recipe.parts()) {
      FilePieces.get(objects, part.pieces());
    }
  }

  private void checkMap(BlockMap map) throws IOException {
    long step = BlockMap.NODE_BYTES;
    for (long from = map.nextStored(0); from < map.diskSize(); from = map.nextStored(from + step)) {
      @Nullable Fingerprint[] segments = map.segments((int) (from / step));
      for (int i = 0; i < segments.length; i++) {
        Fingerprint segment = segments[i];
        if (segment != null && isNew(segment)) {
          checkSegment(map, from + i * BlockMap.SEGMENT_BYTES);
        }
      }
    }
  }

  private void checkSegment(BlockMap map, long start) throws IOException {
    CellVerifier cells = new CellVerifier(start);
    map.visit(start, start + 1, cells);
    map.visitChunks(
        start,
        start + 1,
        (_, chunk, from, length) -> {
          if ((long) from + length > length(chunk)) {
            throw new InvalidObjectException("a block map refers to bytes past the end of a chunk");
          }
        });
    cells.check(map, reader);
  }

  private int length(Fingerprint chunk) throws IOException {
    return reader.require(chunk).length();
  }

  private void checkFileSystem(@Nullable Fingerprint manifest) throws IOException {
    if (manifest == null || !isNew(manifest)) {
      return;
    }
    FileSystemManifest fileSystem = FileSystemManifest.get(objects, manifest);
    HardLinks.read(objects, fileSystem.hardLinks(), _ -> {});
    checkTree(fileSystem.root().requireDirectory());
  }

  /** A directory with its unvisited subdirectories. */
  private static final class Level {
    private final Fingerprint directory;
    private final ArrayDeque<Fingerprint> below = new ArrayDeque<>();
    private long names;

    Level(Fingerprint directory) {
      this.directory = directory;
    }
  }

  private void checkTree(Fingerprint root) throws IOException {
    ArrayDeque<Level> levels = new ArrayDeque<>();
    levels.push(open(root));
    while (!levels.isEmpty()) {
      Level level = levels.getFirst();
      Fingerprint next = level.below.peek();
      int number = next == null ? -1 : counted.indexOf(next);
      if (next == null) {
        levels.pop();
        counts.set(counted.number(level.directory), level.names);
      } else if (number < 0) {
        if (levels.size() >= StoredObject.MAX_DEPTH) {
          throw new InvalidObjectException("directories are nested too deeply");
        }
        levels.push(open(next));
      } else {
        level.below.pop();
        level.names += counts.get(number);
        if (level.names > MAX_NAMES) {
          throw new InvalidObjectException("a directory has more than " + MAX_NAMES + " entries");
        }
      }
    }
  }

  private Level open(Fingerprint directory) throws IOException {
    Level level = new Level(directory);
    boolean isNew = isNew(directory);
    DirectoryObject.read(
        objects,
        directory,
        entry -> {
          level.names++;
          if (entry.type() == FileType.DIRECTORY) {
            level.below.add(entry.requireDirectory());
          } else if (isNew) {
            checkFile(entry);
          }
        });
    return level;
  }

  private void checkFile(DirectoryEntry entry) throws IOException {
    ContentId content = entry.content();
    if (content.kind() == ContentId.Kind.CHUNK) {
      if (length(content.requireFingerprint()) != entry.size()) {
        throw new InvalidObjectException("a file's recorded size does not match its content");
      }
      Fingerprint sha256 = content.sha256();
      if (sha256 != null
          && !reader.fingerprints().ofSha256(sha256).equals(content.requireFingerprint())) {
        throw new InvalidObjectException("a file's recorded SHA-256 does not match its content");
      }
    } else if (content.kind() == ContentId.Kind.LIST && isNew(content.requireFingerprint())) {
      ContentList list = ContentList.open(objects, content.requireFingerprint());
      list.visit(
          0,
          list.size(),
          (_, length, fingerprint) -> {
            if (length(fingerprint) != length) {
              throw new InvalidObjectException("chunk length mismatch in a file");
            }
          });
    }
  }
}
