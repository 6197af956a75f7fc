package io.intarsia.remote.client;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.RangeList;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.UnsentChanges;
import io.intarsia.remote.protocol.Operations;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server's library whose live images are on this host. They read their bases from the server, and
 * a commit sends it the changed ranges. Commands that mount or boot a version thus work as on a
 * local store, and the server runs nothing of a guest.
 */
public final class ClientClones implements InvocationHandler {
  private final LibraryServices server;
  private final LibraryServices self;
  private final Path directory;
  private final Consumer<String> notes;
  private final ClientLiveRecords records;
  private final AtomicReference<@Nullable IOException> readFailure = new AtomicReference<>();

  /** The versions that were looked up since the last call of another kind. */
  private final Map<ImageReference, VersionDetails> shown = new ConcurrentHashMap<>();

  private ClientClones(LibraryServices server, Path directory, Consumer<String> notes) {
    this.server = server;
    this.directory = directory;
    this.notes = notes;
    this.self = Operations.proxy(LibraryServices.class, this);
    this.records = new ClientLiveRecords(self, directory.resolve("records"));
  }

  /**
   * Wraps a library. Closing the result closes it.
   *
   * @param directory holds the live images of this user and server
   * @param notes receives the cause of a guest's I/O errors
   */
  public static LibraryServices of(LibraryServices server, Path directory, Consumer<String> notes) {
    RemoteLibrary.askForCompression(server);
    return new ClientClones(server, directory, notes).self;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments)
      throws Throwable {
    Object first = arguments == null ? null : arguments[0];
    return switch (signature(method)) {
      case "directory()" -> directory;
      case "liveRecords()" -> records;
      case "openTrees()" -> new ServerTrees(self).trees();
      case "openDisk(ImageReference,int)", "openDisk(String,int)" ->
          openDisk(Objects.requireNonNull(first), (Integer) Objects.requireNonNull(arguments[1]));
      case "checkIn(ChangedDisk,CheckInRequest,Progress)",
          "checkIn(GivenMachine,CheckInRequest,Progress)" ->
          checkIn(
              Objects.requireNonNull(first),
              (CheckInRequest) Objects.requireNonNull(arguments[1]),
              (Progress) Objects.requireNonNull(arguments[2]));
      case "show(ImageReference)" -> show((ImageReference) Objects.requireNonNull(first));
      case "versions(String)", "list()", "image(String)", "ancestors(ImageReference)" ->
          Retries.whileBroken(() -> forward(method, arguments));
      default -> forward(method, arguments);
    };
  }

  /** A name alone would also catch the overloads, which belong to the server. */
  private static String signature(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(",", method.getName() + "(", ")"));
  }

  /** Each step of cloning and mounting looks the version up again. */
  private VersionDetails show(ImageReference reference) throws IOException {
    VersionDetails version = shown.get(reference);
    if (version == null) {
      version = Retries.whileBroken(() -> server.show(reference));
      VersionSummary summary = version.summary();
      shown.put(reference, version);
      shown.put(new ImageReference(summary.image(), summary.version()), version);
      shown.put(new ImageReference(summary.id(), null), version);
    }
    return version;
  }

  private @Nullable Object forward(Method method, @Nullable Object[] arguments) throws IOException {
    shown.clear();
    return Operations.invoke(method, server, arguments);
  }

  /** {@code version} is a reference or the id of a live image's base. */
  private ByteSource openDisk(Object version, int disk) throws IOException {
    ImageReference reference =
        version instanceof ImageReference named ? named : baseWithId((String) version);
    return new BackingDisk(
        Retries.whileBroken(() -> server.openDisk(reference, disk)), this::readFailed);
  }

  private ImageReference baseWithId(String id) throws IOException {
    ImageReference byId = new ImageReference(id, null);
    try {
      VersionSummary found = show(byId).summary();
      return new ImageReference(found.image(), found.version());
    } catch (NotFoundException e) {
      for (LiveRecord live : records.list()) {
        LiveRecord.Base base = Objects.requireNonNull(live.base());
        if (base.id().equals(id)) {
          throw new LibraryException(
              "the base version, %1$s, is no longer on the server; try to recover it with 'intarsia undelete %1$s'"
                  .formatted(base.name()),
              e);
        }
      }
      throw e;
    }
  }

  private void readFailed(IOException failure) {
    if (!Thread.currentThread().isInterrupted() && readFailure.compareAndSet(null, failure)) {
      notes.accept("cannot read the disk from the server: " + failure.getMessage());
    }
  }

  private CheckInResult checkIn(Object source, CheckInRequest request, Progress progress)
      throws IOException {
    shown.clear();
    IOException failure = readFailure.getAndSet(null);
    if (failure != null) {
      throw new UnsentChanges.IncompleteException(failure);
    }
    if (source instanceof GivenMachine machine) {
      return once(request, each -> server.checkIn(machine, each, progress));
    }
    GivenMachine changes = changesOf((ChangedDisk) source);
    shown.clear();
    return once(request, each -> server.edits().checkInChanges(changes, each, progress));
  }

  /**
   * Retries after a broken connection. If only the reply was lost, the server finds the version by
   * its contents instead of adding it again.
   */
  private static CheckInResult once(
      CheckInRequest request, IoFunction<CheckInRequest, CheckInResult> send) throws IOException {
    CheckInResult result =
        Retries.whileBroken(() -> send.apply(request.toBuilder().reuse(true).build()));
    boolean isNew =
        result.image().equals(request.name())
            && result.version() > Objects.requireNonNullElse(request.newestSeen(), 0);
    return isNew ? result : send.apply(request);
  }

  private GivenMachine changesOf(ChangedDisk changed) throws IOException {
    String base = Objects.requireNonNull(changed.base());
    long storedBytes = show(baseWithId(base)).disks().get(changed.baseDisk()).virtualBytes();
    long size = changed.disk().size();
    RangeList ranges = new RangeList();
    for (long from = changed.changes().nextChanged(0); from < storedBytes; ) {
      long to = Math.min(storedBytes, changed.changes().nextSame(from));
      ranges.add(from, to);
      from = changed.changes().nextChanged(to);
    }
    if (size > storedBytes) {
      ranges.add(storedBytes, size);
    }
    var changes = new GivenMachine.Changes(changed.baseDisk(), ChangedRanges.of(ranges, size));
    return new GivenMachine(
        List.of(new GivenMachine.Disk(changed.disk(), 0, changes)), List.of(), base);
  }
}
