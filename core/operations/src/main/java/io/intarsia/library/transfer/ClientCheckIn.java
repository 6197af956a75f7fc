package io.intarsia.library.transfer;

import io.intarsia.library.checkin.CheckIn;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.Understood;
import io.intarsia.library.defaults.History;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks an image in to a remote store. The image is chunked and compressed locally into a
 * temporary store, omitting data in specified remote versions. Only data missing from the remote
 * store is then sent.
 */
public final class ClientCheckIn implements AutoCloseable {
  private final Transfer to;
  private final Workspaces workspaces;
  private final NameSet chunks = new NameSet();
  private final NameSet objects = new NameSet();
  private final List<SentVersion> known = new ArrayList<>();
  private final Set<Instant> siblings = new LinkedHashSet<>();
  private @Nullable SentVersion base;
  private boolean keepsDefault;
  private ReleaseRequest release = ReleaseRequest.NONE;
  private @Nullable History baseHistory;
  private @Nullable History history;
  private VersionTrust trust = VersionTrust.UNKNOWN;

  private ClientCheckIn(Transfer to, Workspaces workspaces) {
    this.to = to;
    this.workspaces = workspaces;
  }

  /**
   * Starts a remote check-in.
   *
   * @param to the destination store
   * @param temporary the directory of the temporary store; a leftover store there is reused
   * @param chunkSize the destination's chunk size
   */
  public static ClientCheckIn begin(Transfer to, Path temporary, int chunkSize) throws IOException {
    Workspace workspace =
        Store.exists(temporary)
            ? new Workspace(temporary)
            : new Workspace(Store.create(temporary, StoreOptions.ofChunkSize(chunkSize)));
    return new ClientCheckIn(to, new Workspaces(workspace));
  }

  /** Omits the data of a version at the destination; {@code isBase} marks the parent. */
  public void know(ImageReference version, boolean isBase) throws IOException {
    Offer offer = to.offer(version);
    SentVersion remote = offer.version();
    follow(remote.created());
    if (isBase) {
      base = remote;
      baseHistory = offer.history();
    }
    if (known.stream().anyMatch(each -> each.id().equals(remote.id()))) {
      return;
    }
    if (to.known(List.of(remote.id())).isEmpty()) {
      known.add(remote); // it is damaged, so its chunks may have to be sent
      return;
    }
    try (SpooledStream all = SpooledStream.of(out -> to.needed(remote.id(), List.of(), out));
        DataInputStream in = all.read()) {
      for (Group group = Group.read(in); group != null; group = Group.read(in)) {
        NameSet names = group.kind() == Group.Kind.OBJECTS ? objects : chunks;
        group.items().forEach(item -> names.add(item.name()));
      }
    }
    known.add(remote);
  }

  /** Identifies the image in the other store by the creation time of one of its versions. */
  public void follow(Instant created) {
    siblings.add(created);
  }

  /** Whether a version that was passed to {@link #know} is damaged or has been removed. */
  public boolean isBaseLost() throws IOException {
    List<String> ids = known.stream().map(SentVersion::id).toList();
    return !to.known(ids).containsAll(ids);
  }

  /** Chunks and compresses the image; if it is null, opens the request's file. */
  public CheckInResult checkIn(
      CheckInRequest request, @Nullable GivenImage image, Progress progress) throws IOException {
    trust = Objects.requireNonNullElse(request.trust(), VersionTrust.ADMINISTRATOR);
    if (request.derivedFrom() != null) {
      trust = trust.and(VersionTrust.orUnknown(base == null ? null : base.trust()));
      history = base == null ? null : History.after(base.created(), baseHistory);
    }
    keepsDefault = request.keepDefault();
    CheckInResult stored =
        workspaces.call(workspace -> {
          workspace.store().leaveOut(chunks::contains);
          return new CheckIn(workspace, withoutReferences(request), image, progress).run();
        });
    release = request.releaseOptions();
    if (request.detectsFormat() && Understood.isNothing(stored.understood())) {
      release = release.withUnknownDisk();
    }
    return stored;
  }

  /** Drops the request's references to versions that only the destination has. */
  private static CheckInRequest withoutReferences(CheckInRequest request) {
    return CheckInRequest.builder(request.name())
        .file(request.file())
        .format(request.format())
        .freeSpace(request.freeSpace())
        .drop(request.drop())
        .index(request.index())
        .allowedBacking(request.allowedBacking())
        .message(request.message())
        .ignoreWriters(request.ignoreWriters())
        .skipManifest(request.skipManifest())
        .notes(request.notes())
        .release(ReleaseRequest.NONE.replacing()) // only the destination judges it
        .build();
  }

  /** Sends the result of {@link #checkIn} and returns it with the remote number. Retryable. */
  public CheckInResult send(CheckInResult stored, Progress progress) throws IOException {
    ImageReference version = new ImageReference(stored.image(), stored.version());
    Received received =
        new PushVersion(new Sender(), to, progress)
            .keepingDefault(keepsDefault)
            .releasing(release)
            .run(version, null)
            .received();
    return stored.as(received.name(), received.version()).withHeld(received.held());
  }

  @Override
  public void close() throws IOException {
    workspaces.close();
  }

  /** The temporary store, which has only the new parts. */
  private final class Sender implements Transfer {
    private final Transfer local = new LocalTransfer(workspaces);

    @Override
    public Offer offer(ImageReference version) throws IOException {
      SentVersion sent = local.offer(version).version();

      SentVersion from = base;
      List<SentVersion.Ancestor> ancestors =
          from == null ? List.of() : List.of(new SentVersion.Ancestor(from.id(), from.created()));
      return new Offer(
          sent.asCheckIn(List.copyOf(siblings), ancestors, trust),
          known.stream().map(SentVersion::id).toList(),
          null,
          history);
    }

    @Override
    public void needed(String version, List<String> common, OutputStream groups)
        throws IOException {
      workspaces.run(workspace ->
          new NewParts(
                  workspace.store().bulkReader(),
                  objects,
                  new Groups(new DataOutputStream(new BufferedOutputStream(groups))))
              .list(Fingerprint.parse(version)));
    }

    @Override
    public void send(String version, List<String> common, InputStream groups, OutputStream batches)
        throws IOException {
      local.send(version, List.of(), groups, batches);
    }

    @Override
    public List<ReplicatedImage> images() throws IOException {
      return local.images();
    }

    @Override
    public List<String> known(List<String> versions) {
      return List.of();
    }

    @Override
    public boolean probe(boolean removes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] missing(List<String> common, InputStream names) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void put(List<String> common, InputStream batches) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Received finish(
        SentVersion version, List<String> common, String name, Progress progress) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Received finishKeepingDefault(
        SentVersion version, List<String> common, String name, Progress progress) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean adopt(ReplicatedImage image, boolean isNew) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean adoptOptions(String image, ImageOptions options) {
      throw new UnsupportedOperationException();
    }
  }
}
