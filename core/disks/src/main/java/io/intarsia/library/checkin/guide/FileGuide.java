package io.intarsia.library.checkin.guide;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.checkin.plan.FileNames;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Suggests similar stored chunks for an image's files: the chunks at the same offset of a stored
 * file whose path is the same or differs only in digits. Not thread-safe.
 */
public final class FileGuide {
  private static final int MAX_DEPTH = 64;

  /** The limit for cached directory entries. The cache is cleared when it is reached. */
  private static final int MAX_ENTRIES = 1 << 16;

  /** The limit for entries read, including rereads. After that, the guide gives no more hints. */
  private static final int MAX_READ = 1 << 22;

  /** The number of chunks of a file that are looked up at once. */
  private static final int LOOKAHEAD_CHUNKS = 64;

  private final ObjectSource objects;
  private final FileNames names;
  private final Map<Integer, Fingerprint> roots;
  private final Map<Fingerprint, List<DirectoryEntry>> predecessors;
  private final int chunkSize;
  private final Map<Integer, Entries> directories = new HashMap<>();
  private int entryCount;
  private int readCount;
  private boolean disabled;
  private int lastContent = -1;
  private ContentId similar = ContentId.UNKNOWN;
  private @Nullable ContentList chunks;
  private final Map<Long, Fingerprint> ahead = new HashMap<>();
  private long aheadFrom;

  /** A trimmed entry, since attributes may be long. */
  private record Entry(ContentId content, @Nullable Fingerprint directory) {}

  /** The entries of a stored directory, by name hash. */
  private static final class Entries {
    private final Map<Integer, Entry> exact = new HashMap<>();
    private final Map<Integer, Entry> fuzzy = new HashMap<>();
    private int count;

    void add(DirectoryEntry entry) {
      count++;
      if (exact.size() < MAX_ENTRIES) {
        Entry kept = new Entry(entry.content(), entry.directory());
        exact.put(FileNames.hash(entry.name()), kept);
        fuzzy.put(FileNames.fuzzyHash(entry.name()), kept);
      }
    }

    @Nullable Entry find(int hash, int fuzzyHash) {
      Entry found = exact.get(hash);
      return found != null ? found : fuzzy.get(fuzzyHash);
    }
  }

  /**
   * @param roots the version's root directories, keyed by the root numbers in {@code names}
   * @param predecessors for some stored directories, the only entries that are worth considering
   */
  public FileGuide(
      ObjectSource objects,
      FileNames names,
      Map<Integer, Fingerprint> roots,
      Map<Fingerprint, List<DirectoryEntry>> predecessors,
      int chunkSize) {
    this.objects = objects;
    this.names = names;
    this.roots = Map.copyOf(roots);
    this.predecessors = predecessors;
    this.chunkSize = chunkSize;
  }

  public static FileGuide none() {
    return new FileGuide(
        fingerprint -> {
          throw new IllegalStateException("unexpected request for " + fingerprint);
        },
        new FileNames(),
        Map.of(),
        Map.of(),
        1);
  }

  /** A chunk similar to a content's data at a chunk boundary; null if none is known. */
  public @Nullable Fingerprint resembled(int content, long offset) throws IOException {
    if (disabled || roots.isEmpty()) {
      return null;
    }
    try {
      if (content != lastContent) {
        open(content);
      }
      return switch (similar.kind()) {
        case CHUNK -> offset == 0 ? similar.requireFingerprint() : null;
        case LIST -> chunk(offset);
        case EMPTY, UNKNOWN -> null;
      };
    } catch (StoreException e) {
      DebugLog.ignored("cannot read a similar file", e);
      // a guide is a hint: damage in another version must not keep this one from being stored
      disabled = true;
      return null;
    }
  }

  /** The stored content that {@link #resembled} takes its chunks from, or {@code UNKNOWN}. */
  public ContentId predecessor(int content) throws IOException {
    if (disabled || roots.isEmpty()) {
      return ContentId.UNKNOWN;
    }
    if (content != lastContent) {
      open(content);
    }
    return similar;
  }

  /**
   * The id of a content with its SHA-256, if the stored version has that content under the same
   * path; else null.
   */
  public @Nullable ContentId withSha256(int content, ContentId id) throws IOException {
    ContentId stored = predecessor(content);
    return stored.sha256() != null && id.requireFingerprint().equals(stored.requireFingerprint())
        ? stored
        : null;
  }

  private void open(int content) throws IOException {
    lastContent = content;
    similar = ContentId.UNKNOWN;
    chunks = null;
    ahead.clear();
    int directory = names.directoryOf(content);
    Entries entries = directory == FileNames.NONE ? null : entries(directory, 0);
    if (entries != null) {
      Entry entry = entries.find(names.hashOf(content), names.fuzzyHashOf(content));
      similar = entry == null ? ContentId.UNKNOWN : entry.content();
    }
  }

  private @Nullable Fingerprint chunk(long offset) throws IOException {
    ContentList list = chunks;
    if (list == null) {
      list = ContentList.open(objects, similar.requireFingerprint());
      chunks = list;
      aheadFrom = -1;
    }
    long end = aheadFrom + (long) LOOKAHEAD_CHUNKS * chunkSize;
    if (aheadFrom < 0 || offset < aheadFrom || offset >= end) {
      ahead.clear();
      aheadFrom = offset;
      long to = offset + (long) LOOKAHEAD_CHUNKS * chunkSize;
      list.visit(offset, to, (at, _, chunk) -> ahead.put(at, chunk));
    }
    return ahead.get(offset);
  }

  /** The stored version's entries in the directory of the same path, or null. */
  private @Nullable Entries entries(int directory, int depth) throws IOException {
    Entries known = directories.get(directory);
    if (known != null || depth > MAX_DEPTH) {
      return known;
    }
    Fingerprint stored = stored(directory, depth);
    if (stored == null) {
      return null;
    }
    if (entryCount >= MAX_ENTRIES) {
      directories.clear();
      entryCount = 0;
    }
    Entries read = new Entries();
    List<DirectoryEntry> selected = predecessors.get(stored);
    if (selected == null) {
      DirectoryObject.read(objects, stored, read::add);
    } else {
      selected.forEach(read::add);
    }
    entryCount += read.exact.size();
    readCount += read.count;
    disabled = readCount > MAX_READ;
    directories.put(directory, read);
    return read;
  }

  private @Nullable Fingerprint stored(int directory, int depth) throws IOException {
    int parent = names.parent(directory);
    if (parent == FileNames.NONE) {
      return roots.get(directory);
    }
    Entries siblings = entries(parent, depth + 1);
    Entry entry =
        siblings == null
            ? null
            : siblings.find(names.directoryHash(directory), names.directoryFuzzyHash(directory));
    return entry == null ? null : entry.directory();
  }
}
