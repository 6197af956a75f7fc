package io.intarsia.library.live;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ReadOnlyStoreException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The live images of a mirror that is opened in place. They are listed in a local file, because the
 * next update of the mirror would reuse the numbers of any records added here. The mirrored store's
 * own live images are hidden, since their writes are not mirrored. Specified in
 * docs/internals/formats/mirror.md.
 */
public record MirrorLiveRecords(Workspaces workspaces) implements LiveRecords {
  private MirrorLiveFile read() throws IOException {
    workspaces.permissions().requireAdministrator();
    return workspaces.call(MirrorLiveFile::read);
  }

  @Override
  public List<LiveRecord> list() throws IOException {
    return workspaces.call(workspace -> MirrorClone.list(workspace, workspace.directory())).stream()
        .map(MirrorClone::live)
        .toList();
  }

  @Override
  public LiveRecord find(String name) throws IOException {
    List<LiveRecord> all = read().images();
    LiveRecord found =
        all.stream()
            .filter(live -> live.name().equals(name))
            .findFirst()
            .orElseThrow(() -> StoredLiveRecords.notFound(name, all));
    return workspaces.call(workspace -> MirrorClone.of(workspace, found).live());
  }

  @Override
  public byte[] key(LiveRecord live) throws IOException {
    return read().key(live);
  }

  @Override
  public StoreKeys storeKeys() throws IOException {
    return workspaces.call(Workspace::keys);
  }

  @Override
  public void create(
      String name,
      ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      Preparation preparation)
      throws IOException {
    ImageReference.checkName(name);
    workspaces.run(workspace -> {
      var found = VersionFinder.version(workspace, base);
      long size = StoredLiveRecords.cloneSize(workspace, found, disk, virtualBytes);
      var backing =
          new LiveRecord.Base(
              found.image().name(),
              found.version().id().number(),
              found.manifest().toHex(),
              disk == null ? 0 : disk,
              null);
      MirrorLiveFile.change(
          workspace,
          file -> {
            byte[] key = StoredLiveRecords.newKey(workspace);
            long id = file.nextId();
            file.add(
                new LiveRecord(
                    id, name, workspace.permissions().principal().name(), size, backing, 0, null),
                key);
            preparation.prepare(id, size, key);
          });
    });
  }

  @Override
  public void createEmpty(String name, long virtualBytes, Preparation preparation)
      throws IOException {
    throw readOnly();
  }

  @Override
  public LiveRecord rebase(LiveRecord live, ImageReference version, int firstLayer)
      throws IOException {
    throw readOnly();
  }

  @Override
  public void takeOver(String name, Preparation preparation) throws IOException {
    throw readOnly();
  }

  private IOException readOnly() {
    return ReadOnlyStoreException.ofMirror(workspaces.location().name());
  }

  @Override
  public Closeable use(LiveRecord live) {
    return () -> {};
  }

  @Override
  public Closeable attend() {
    return () -> {};
  }

  @Override
  public int disksOfBase(LiveRecord live) throws IOException {
    return new StoredLiveRecords(workspaces).disksOfBase(live);
  }

  @Override
  public boolean isDiscarded(long id) throws IOException {
    return read().isDiscarded(id);
  }

  @Override
  public void discard(LiveRecord live) throws IOException {
    workspaces.run(workspace -> MirrorLiveFile.change(workspace, file -> file.remove(live)));
  }
}
