package io.intarsia.library.deploy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.match.DiskMatch;
import io.intarsia.library.checkout.CheckOut;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.checkout.GuestSectors;
import io.intarsia.library.checkout.ReadingSession;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** A disk in a store that this process accesses directly. */
final class StoreOrigin implements Origin {
  private final Workspace workspace;
  private final VersionFinder.Found found;
  private final ReadingSession session;
  private final StoredDisk disk;

  StoreOrigin(Workspace workspace, VersionFinder.Found found, DeployRequest request)
      throws IOException {
    this.workspace = workspace;
    this.found = found;
    Fingerprint manifest = found.manifest();
    this.session = new ReadingSession(workspace, manifest, ReadingSession.MINUTE);
    StoredImage image = StoredImage.of(session.reader()::readObject, manifest);
    this.disk =
        image.disk(found.name(), Origin.number(request, found.name(), image.disks().size()));
  }

  @Override
  public String name() {
    return found.name();
  }

  @Override
  public String image() {
    return found.image().name();
  }

  @Override
  public Fingerprint manifest() {
    return found.manifest();
  }

  @Override
  public StoredDisk disk() {
    return disk;
  }

  @Override
  public BlockMap map() {
    return disk.manifest().blockMap(this::object);
  }

  private StoredObject object(Fingerprint name) throws IOException {
    return session.reader().readObject(name);
  }

  @Override
  public GuestSectors sectors() throws IOException {
    return GuestSectors.of(disk, session.reader());
  }

  @Override
  public StoreKeys keys() throws IOException {
    return workspace.keys();
  }

  @Override
  public Fingerprints fingerprints() throws IOException {
    return session.reader().fingerprints();
  }

  @Override
  public @Nullable ObjectSource objects(DeployedNote note) throws IOException {
    return session.reader().locate(note.manifest()) == null ? null : this::object;
  }

  /** The file is read, and compared by the fingerprints of the disk's chunks. */
  @Override
  public DiskUpdate.Differences differences(ByteSource file, ExecutorService threads)
      throws IOException {
    int chunkSize = workspace.store().header().chunkSize();
    return (from, to) ->
        new DiskMatch(file, map(), session.reader(), chunkSize).differences(threads, from, to);
  }

  @Override
  public void write(WantedChunks wanted, ExecutorService threads) throws IOException {
    wanted.write(session.reader(), threads);
    session.renew();
  }

  @Override
  public OptionalLong checkOut(Path file, Progress progress) throws IOException {
    CheckOutRequest whole =
        CheckOutRequest.builder(ImageReference.parse(name()))
            .file(file)
            .disk(disk.number())
            .verify(true)
            .build();
    return OptionalLong.of(
        new CheckOut(workspace, whole, progress)
            .run(OutputStream.nullOutputStream())
            .writtenBytes());
  }
}
