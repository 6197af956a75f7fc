package io.intarsia.library.index;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.store.chunk.Fingerprint;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The distinct entries and directories of many versions, numbered from 0. A directory has a higher
 * number than its subdirectories. Not thread-safe.
 */
public final class FileIndex implements Closeable {
  private final IndexPages pages = new IndexPages();
  private final List<Closeable> resources = new ArrayList<>();
  private final List<IndexPart> parts = new ArrayList<>();
  private int[] firstEntry = {0};
  private int[] firstDirectory = {0};
  private int lastPart;
  private final Map<Fingerprint, IndexedVersion> versions = new HashMap<>();

  FileIndex() {}

  /** Reads bytes through this index's cache. */
  IndexPages.Bytes cached(int length, IndexPages.Source source) {
    return pages.new Bytes(length, source);
  }

  /** Closes a resource together with this index. */
  void own(Closeable resource) {
    resources.add(resource);
  }

  /** Replaces the parts from a position on by the result of merging them. */
  void replace(int from, IndexPart merged) throws IOException {
    parts.subList(from, parts.size()).clear();
    firstEntry = Arrays.copyOf(firstEntry, from + 1);
    firstDirectory = Arrays.copyOf(firstDirectory, from + 1);
    add(merged);
  }

  void add(IndexPart part) throws IOException {
    parts.add(part);
    firstEntry = with(firstEntry, part.entryCount);
    firstDirectory = with(firstDirectory, part.directoryCount);
    for (IndexedVersion version : part.versions()) {
      versions.put(version.manifest(), version);
    }
  }

  private static int[] with(int[] first, int count) {
    int[] more = Arrays.copyOf(first, first.length + 1);
    more[first.length] = Math.addExact(first[first.length - 1], count);
    return more;
  }

  List<IndexPart> parts() {
    return parts;
  }

  public int entries() {
    return firstEntry[parts.size()];
  }

  public int directories() {
    return firstDirectory[parts.size()];
  }

  /** How many versions there are, including removed ones. */
  int versions() {
    return versions.size();
  }

  public @Nullable IndexedVersion version(Fingerprint manifest) {
    return versions.get(manifest);
  }

  /** The entries of all file systems of some versions, by their image manifests. */
  public BitSet entries(Collection<Fingerprint> manifests) throws IOException {
    BitSet directories = new BitSet();
    for (Fingerprint manifest : manifests) {
      IndexedVersion version = version(manifest);
      if (version != null) {
        version.roots().forEach(root -> directories.set(root.directory()));
      }
    }
    BitSet entries = new BitSet();
    for (int i = directories.length() - 1; i >= 0; i = directories.previousSetBit(i - 1)) {
      for (Listing listing = list(i); listing.hasNext(); ) {
        int entry = listing.next();
        int child = entries.get(entry) ? -1 : child(entry);
        entries.set(entry);
        if (child >= 0) {
          directories.set(child);
        }
      }
    }
    return entries;
  }

  private static int part(int[] first, int number) {
    return BinarySearch.first(1, first.length - 1, i -> first[i] > number) - 1;
  }

  /** Consecutive lookups are mostly in the same part. */
  private int partOfEntry(int entry) {
    if (lastPart >= parts.size()
        || entry < firstEntry[lastPart]
        || entry >= firstEntry[lastPart + 1]) {
      lastPart = part(firstEntry, entry);
    }
    return lastPart;
  }

  private IndexReader record(int entry) throws IOException {
    int part = partOfEntry(entry);
    return parts.get(part).entry(entry - firstEntry[part]);
  }

  private IndexReader directoryRecord(int directory) throws IOException {
    int part = part(firstDirectory, directory);
    return parts.get(part).directory(directory - firstDirectory[part]);
  }

  public byte[] name(int entry) throws IOException {
    return IndexedEntry.name(record(entry));
  }

  /** The number of the directory that an entry is; -1 for all else. */
  public int child(int entry) throws IOException {
    return IndexedEntry.child(record(entry));
  }

  /** Whether an entry has exactly this encoding. */
  boolean isRecord(int entry, byte[] record) throws IOException {
    int part = partOfEntry(entry);
    return parts.get(part).isEntry(entry - firstEntry[part], record);
  }

  /** A whole entry, without extended attributes. */
  public DirectoryEntry entry(int number) throws IOException {
    return IndexedEntry.read(record(number), this);
  }

  /** The object of a directory. */
  public Fingerprint directory(int number) throws IOException {
    return directoryRecord(number).fingerprint();
  }

  /** The entries of a directory, in ascending order of their names' bytes. */
  public Listing list(int directory) throws IOException {
    return new Listing(directoryRecord(directory));
  }

  /** The entry of a name in a directory, or -1. */
  public int find(int directory, byte[] name) throws IOException {
    return new NameLookup(this, directory).find(name);
  }

  @Override
  public void close() throws IOException {
    for (Closeable resource : resources) {
      resource.close();
    }
  }
}
