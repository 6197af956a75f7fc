package io.intarsia.library.live;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.CopiedValue;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The file behind {@link MirrorLiveRecords}. It has a spare copy, since it holds the overlays'
 * keys.
 */
final class MirrorLiveFile {
  private static final String KEY = "live/images";
  private static final String COPY = KEY + ".copy";
  private static final int VERSION = 1;
  private static final int MAX_BYTES = 16 << 20;

  private final Map<Long, Entry> entries = new TreeMap<>();

  /** IDs start at the time, far above the record numbers that the mirrored store uses as IDs. */
  private long firstId = System.currentTimeMillis();

  private long nextId = firstId;

  private record Entry(LiveRecord live, byte[] key) {}

  private MirrorLiveFile() {}

  static MirrorLiveFile read(Workspace workspace) throws IOException {
    return read(workspace, workspace.location());
  }

  static MirrorLiveFile read(Workspace workspace, StoreBackend state) throws IOException {
    BlobStore blobs = workspace.keys().blobs(state.blobs());
    try {
      byte[] bytes = files(blobs).read();
      return bytes == null ? new MirrorLiveFile() : decode(KEY, bytes);
    } catch (DamagedException e) {
      DebugLog.retry("the mirror's list of live images is damaged", e);
      return decode(COPY, Blobs.readAll(blobs, COPY, MAX_BYTES));
    }
  }

  static void change(Workspace workspace, IoConsumer<MirrorLiveFile> change) throws IOException {
    workspace.permissions().requireAdministrator();
    Coordination coordination = workspace.location().coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      BlobStore blobs = workspace.keys().blobs(workspace.location().blobs(session.name()));
      Replacement replacement = Replacement.begin(blobs, KEY);
      MirrorLiveFile file = read(workspace);
      change.accept(file);
      files(blobs).replace(replacement, file.encode());
    }
  }

  private static CopiedValue files(BlobStore blobs) {
    return new CopiedValue(blobs, KEY, COPY, MAX_BYTES, MirrorLiveFile::decode);
  }

  List<LiveRecord> images() {
    return entries.values().stream()
        .map(Entry::live)
        .sorted(Comparator.comparing(LiveRecord::name))
        .toList();
  }

  long nextId() {
    return nextId;
  }

  boolean isDiscarded(long id) {
    return id >= firstId && id < nextId && !entries.containsKey(id);
  }

  byte[] key(LiveRecord live) throws LibraryException {
    Entry entry = entries.get(live.id());
    if (entry == null) {
      throw new LibraryException("the live image '" + live.name() + "' was discarded");
    }
    return entry.key;
  }

  void add(LiveRecord live, byte[] key) throws LibraryException {
    if (images().stream().anyMatch(other -> other.name().equals(live.name()))) {
      throw new LibraryException("a live image named '" + live.name() + "' already exists");
    }
    entries.put(nextId++, new Entry(live, key));
  }

  void remove(LiveRecord live) {
    entries.remove(live.id());
  }

  private byte[] encode() {
    BodyWriter out = new BodyWriter().u8(VERSION).varint(firstId).varint(nextId);
    for (Entry entry : entries.values()) {
      LiveRecord live = entry.live;
      LiveRecord.Base base = Objects.requireNonNull(live.base());
      out.bytes(utf8(base.image()))
          .varint(base.version())
          .bytes(utf8(base.id()))
          .varint(base.disk());
      out.varint(live.id()).bytes(utf8(live.name())).bytes(utf8(live.owner()));
      out.varint(live.virtualBytes()).bytes(entry.key);
    }
    return out.i64(TwinCrc.of(out.toByteArray(), 0, out.length())).toByteArray();
  }

  private static MirrorLiveFile decode(String key, byte[] bytes) throws StoreException {
    int length = bytes.length - Long.BYTES;
    if (length < 1 || TwinCrc.of(bytes, 0, length) != LittleEndian.i64(bytes, length)) {
      throw new DamagedException(key, "checksum mismatch");
    }
    BodyReader in = new BodyReader(bytes, 0, length);
    if (in.u8() != VERSION) {
      throw new InvalidObjectException(key + " was written by a later release");
    }
    MirrorLiveFile file = new MirrorLiveFile();
    file.firstId = in.varint();
    file.nextId = in.varint();
    while (in.remaining() > 0) {
      var base =
          new LiveRecord.Base(
              text(in), in.varint(), text(in), in.varintInt(Integer.MAX_VALUE), null);
      LiveRecord live = new LiveRecord(in.varint(), text(in), text(in), in.varint(), base, 0, null);
      file.entries.put(live.id(), new Entry(live, in.bytes(MAX_BYTES)));
    }
    return file;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String text(BodyReader in) throws InvalidObjectException {
    return new String(in.bytes(MAX_BYTES), StandardCharsets.UTF_8);
  }
}
