package io.intarsia.library.cache;

import io.intarsia.library.checkout.GuestSectors;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.transfer.Group;
import io.intarsia.library.transfer.NameSet;
import io.intarsia.library.transfer.Reach;
import io.intarsia.library.transfer.Sending;
import io.intarsia.library.transfer.SharedVersions;
import io.intarsia.library.transfer.SpooledStream;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/** The contents of a store that this process accesses directly. */
public record LocalContents(Workspaces workspaces) implements Contents {
  /** More than {@link Tally} keeps. */
  static final int MAX_NEAR = 4_000_000;

  /** A walk of all images needs a lot of heap, so a server runs only one at a time. */
  private static final ReentrantLock WALKING = new ReentrantLock(true);

  private <T> T walking(Workspaces.Call<T> call) throws IOException {
    WALKING.lock();
    try {
      return workspaces.call(call);
    } finally {
      WALKING.unlock();
    }
  }

  /** Spools the list to a file, so that a slow client does not block others. */
  @Override
  public void popular(long sizeBytes, OutputStream list, Progress progress) throws IOException {
    try (SpooledStream made =
            walking(workspace ->
                SpooledStream.of(out -> PopularList.write(workspace, sizeBytes, out, progress)));
        InputStream in = made.read()) {
      in.transferTo(list);
      list.flush();
    }
  }

  @Override
  public List<NearShare> near(InputStream names, Progress progress) throws IOException {
    try (SpooledStream sent = SpooledStream.of(out -> copy(names, out));
        InputStream in = sent.read()) {
      return walking(workspace -> {
        NameSet held = new NameSet();
        byte[] name = new byte[Fingerprint.LENGTH];
        while (in.readNBytes(name, 0, Long.BYTES) == Long.BYTES) {
          held.add(Fingerprint.read(name, 0));
        }
        return new DefaultVersions(workspace, progress).shares(held::contains);
      });
    }
  }

  private static void copy(InputStream names, OutputStream out) throws IOException {
    byte[] part = new byte[1000 * Long.BYTES];
    for (int count = 0; count < MAX_NEAR; count += 1000) {
      int length = names.readNBytes(part, 0, part.length);
      out.write(part, 0, length);
      if (length < part.length) {
        return;
      }
    }
  }

  private static Fingerprint readable(Workspace workspace, String version) throws IOException {
    Fingerprint id = SharedVersions.parse(version);
    VersionFinder.requireReadable(workspace, id);
    if (workspace.store().reader().locate(id) == null) {
      throw VersionFinder.missing(id);
    }
    return id;
  }

  @Override
  public void map(String version, int disk, OutputStream objects) throws IOException {
    workspaces.run(workspace -> {
      Fingerprint id = readable(workspace, version);
      ChunkReader reader = workspace.store().bulkReader();
      StoredDisk stored = StoredImage.of(reader::readObject, id).disk("the version", disk);
      Set<Fingerprint> names = new LinkedHashSet<>(List.of(id, stored.id()));
      ArrayDeque<Fingerprint> todo = new ArrayDeque<>();
      stored.manifest().nodes().stream().filter(Objects::nonNull).forEach(todo::add);
      while (!todo.isEmpty()) {
        Fingerprint next = todo.pop();
        if (names.add(next)) {
          reader.readObject(next).objectRefs().forEach(todo::push);
        }
      }
      DataOutputStream out = new DataOutputStream(new BufferedOutputStream(objects));
      out.writeBoolean(reader.fingerprints().isKeyed());
      out.writeInt(GuestSectors.of(stored, reader).stated());
      send(reader, Group.Kind.OBJECTS, names, out);
    });
  }

  @Override
  public void send(String version, InputStream names, OutputStream batches) throws IOException {
    workspaces.run(workspace -> {
      Fingerprint id = readable(workspace, version);
      ChunkReader reader = workspace.store().reader();
      byte[] all = names.readNBytes(MAX_NAMES * Fingerprint.LENGTH);
      Set<Fingerprint> wanted = new LinkedHashSet<>();
      for (int at = 0; at + Fingerprint.LENGTH <= all.length; at += Fingerprint.LENGTH) {
        wanted.add(Fingerprint.read(all, at));
      }
      Reach.ofVersion(workspace, id).requireAll(List.copyOf(wanted));
      send(
          reader,
          Group.Kind.CHUNKS,
          wanted,
          new DataOutputStream(new BufferedOutputStream(batches)));
    });
  }

  /** Sends in storage order, so that each frame is read once. */
  private static void send(
      ChunkReader reader, Group.Kind kind, Set<Fingerprint> names, DataOutputStream out)
      throws IOException {
    TreeMap<Place, Fingerprint> places =
        new TreeMap<>(Comparator.comparing(Place::frame).thenComparingInt(Place::offset));
    for (Fingerprint name : names) {
      Place place = reader.require(name);
      places.put(place, name);
    }
    List<Group> groups = new ArrayList<>();
    List<Group.Item> items = new ArrayList<>();
    long bytes = 0;
    for (Map.Entry<Place, Fingerprint> each : places.entrySet()) {
      int length = each.getKey().length();
      if (!items.isEmpty() && bytes + length > Group.MAX_BYTES) {
        groups.add(new Group(kind, List.of(), items));
        items.clear();
        bytes = 0;
      }
      items.add(new Group.Item(each.getValue(), length));
      bytes += length;
    }
    if (!items.isEmpty()) {
      groups.add(new Group(kind, List.of(), items));
    }
    Sending.send(reader, name -> verified(reader, name), groups, out);
  }

  /** A client has no key with which to verify the chunks of an encrypted store. */
  private static byte[] verified(ChunkReader reader, Fingerprint name) throws IOException {
    byte[] bytes = reader.readChunk(name);
    if (!reader.fingerprints().ofChunk(bytes, 0, bytes.length).equals(name)) {
      throw new DamagedException("chunk " + name, "its data does not match its fingerprint");
    }
    return bytes;
  }
}
