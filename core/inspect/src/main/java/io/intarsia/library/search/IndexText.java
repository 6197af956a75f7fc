package io.intarsia.library.search;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.index.FileIndex;
import io.intarsia.library.index.FrameOrder;
import io.intarsia.library.index.IndexFiles;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.search.TextIndex.ReadVersions;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.library.workspace.Threads;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

/** Adds contents to the full-text index, each distinct content once. */
public final class IndexText {
  private static final int LONG_FILE = 1 << 20;

  private final Workspace workspace;
  private final Progress progress;

  /** All contents of the versions. */
  private final FingerprintSet present = new FingerprintSet();

  /** One index entry for each content that is to be read. */
  private final BitSet missing = new BitSet();

  private final AtomicBoolean isDamaged = new AtomicBoolean();

  public IndexText(Workspace workspace, Progress progress) {
    this.workspace = workspace;
    this.progress = progress;
  }

  /** Indexes contents until {@code maxBytes} have been read. Progress survives a failure. */
  public TextIndexed run(long maxBytes) throws IOException {
    TextIndex words = TextIndex.installed();
    Set<Fingerprint> versions = workspace.keptManifests();
    if (words.versions(workspace.store()).equals(new ReadVersions(versions, versions))) {
      return new TextIndexed(0, 0, 0);
    }
    try (FileIndex files = IndexFiles.of(workspace);
        TextIndex.Update update = words.update(workspace.store())) {
      find(files, versions, update);
      int end = 0;
      long bytes = 0;
      while (end < missing.length() && bytes < maxBytes) {
        int entry = missing.nextSetBit(end);
        bytes += readable(files.entry(entry));
        end = entry + 1;
      }
      BitSet batch = missing.get(0, end);
      int count = batch.cardinality();
      update.cover(new ReadVersions(whole(words, versions), versions));
      update.retain(present);
      present.clear();
      read(files, batch, bytes, update);
      if (count == missing.cardinality() && !isDamaged.get()) {
        update.cover(new ReadVersions(versions, versions));
      }
      return new TextIndexed(count, bytes, missing.cardinality() - count);
    }
  }

  /** Drops removed versions from the index, unless another process is updating it. */
  public void forgetRemoved() throws IOException {
    TextIndex words = TextIndex.ifInstalled().orElse(null);
    if (words == null) {
      return;
    }
    Set<Fingerprint> versions = workspace.keptManifests();
    if (versions.containsAll(words.versions(workspace.store()).begun())) {
      return;
    }
    try (FileIndex files = IndexFiles.of(workspace);
        TextIndex.Update update = words.tryUpdate(workspace.store())) {
      if (update != null) {
        retain(files, versions, words, update);
      }
    }
  }

  /** Leaves no word of a removed version in the index. Waits for other updates. */
  public void eraseRemoved() throws IOException {
    TextIndex words = TextIndex.ifInstalled().orElse(null);
    if (words == null || words.versions(workspace.store()).begun().isEmpty()) {
      return;
    }
    try (TextIndex.Update update = words.update(workspace.store())) {
      Set<Fingerprint> versions = workspace.keptManifests();
      try (FileIndex files = IndexFiles.of(workspace)) {
        retain(files, versions, words, update);
      }
      update.eraseRemoved();
    }
  }

  private void retain(
      FileIndex files, Set<Fingerprint> versions, TextIndex words, TextIndex.Update update)
      throws IOException {
    find(files, versions, update);
    update.retain(present);
    update.cover(new ReadVersions(whole(words, versions), versions));
  }

  /** Those of the given versions that are fully indexed. */
  private Set<Fingerprint> whole(TextIndex words, Set<Fingerprint> versions) throws IOException {
    Set<Fingerprint> whole = new HashSet<>(words.versions(workspace.store()).whole());
    whole.retainAll(versions);
    return whole;
  }

  private static long readable(DirectoryEntry file) {
    return Math.min(FileText.MAX_BYTES, file.size());
  }

  /** Finds the contents of versions that are to be read. */
  private void find(FileIndex files, Set<Fingerprint> versions, TextIndex.Update update)
      throws IOException {
    BitSet entries = files.entries(versions);
    for (int i = entries.nextSetBit(0); i >= 0; i = entries.nextSetBit(i + 1)) {
      DirectoryEntry file = files.entry(i);
      Fingerprint content = file.content().fingerprint();
      if (file.type() == FileType.FILE
          && content != null
          && present.add(content)
          && !update.has(content)) {
        missing.set(i);
      }
    }
  }

  private void read(FileIndex files, BitSet contents, long bytes, TextIndex.Update update)
      throws IOException {
    if (contents.isEmpty()) {
      return;
    }
    progress.begin("reading text", bytes);
    ChunkReader reader = workspace.store().bulkReader();

    try (ExecutorService executor = Threads.start("text");
        OrderedWork<Long> work =
            new OrderedWork<>(executor, threads -> 4 * threads, progress::advance)) {
      for (FrameOrder order = new FrameOrder(files, contents, reader); order.hasNext(); ) {
        DirectoryEntry file = order.next();
        work.submit(() -> {
          add(reader, file, update);
          return readable(file);
        });
      }
      work.drain();
    } finally {
      progress.end();
    }
  }

  /** Large files need much memory, so they are indexed one at a time. */
  private void add(ChunkReader reader, DirectoryEntry file, TextIndex.Update update)
      throws IOException {
    if (file.size() < LONG_FILE) {
      add(reader, file.content(), update);
    } else {
      synchronized (this) {
        add(reader, file.content(), update);
      }
    }
  }

  /** A damaged content is indexed without words. */
  private void add(ChunkReader reader, ContentId content, TextIndex.Update update)
      throws IOException {
    byte[] text;
    try {
      text = FileText.read(reader, content);
    } catch (DamagedException | MissingChunkException e) {
      isDamaged.set(true);
      return;
    }
    update.add(content.requireFingerprint(), text);
  }
}
