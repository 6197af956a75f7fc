package io.intarsia.live;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.LocalTransfer;
import io.intarsia.library.transfer.PushAll;
import io.intarsia.library.transfer.PushResult;
import io.intarsia.library.transfer.PushSnapshot;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Gives a replica the live images of a store. It uses only ordinary versions and clones there, so
 * any kind and release of store can receive them.
 *
 * @param clones whether the replica accepts live images, and not only their snapshots
 */
public record LiveReplication(
    LibraryServices source,
    LibraryServices replica,
    boolean clones,
    RateLimit limit,
    Progress progress) {
  /** Returns what was left out, each beginning with the live image's name. */
  public List<String> run(PushAll.Listener listener) throws IOException {
    if (source.isMirror()) {
      return List.of(); // only 'mirror --restore' makes its live images usable
    }
    if (!(source.transfer() instanceof LocalTransfer from)) {
      return unreachable();
    }
    List<String> failures = new ArrayList<>(new LiveSnapshots(source).take());
    LiveDirectory directory = new LiveDirectory(source.directory());
    for (LiveRecord live : source.liveRecords().list()) {
      try {
        if (live.base() != null && !directory.isTemporary(live)) {
          PushResult sent = new PushSnapshot(from, replica.transfer(), progress, limit).run(live);
          if (sent.received().added()) {
            listener.sent(sent);
          }
          if (clones) {
            follow(live, new ImageReference(sent.received().name(), sent.received().version()));
          }
        }
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        if (!source.liveRecords().isDiscarded(live.id())) {
          failures.add("live/" + live.name() + ": " + e.getMessage());
        }
      }
    }
    return failures;
  }

  private List<String> unreachable() throws IOException {
    try (LiveService images = LiveService.of(source)) {
      return images.list().stream()
          .filter(LiveImage::mayHaveChanges)
          .map(live -> "live/" + live.name() + ": commit it, or run 'push --all' on its host")
          .toList();
    } catch (NotAllowedException e) {
      return List.of(); // like the images that the user may not read
    }
  }

  /** Makes the replica's live image a clone of the snapshot, unless it has a life of its own. */
  private void follow(LiveRecord live, ImageReference snapshot) throws IOException {
    LiveRecord.Base base = Objects.requireNonNull(live.base());
    try (LiveService images = LiveService.of(replica)) {
      for (LiveImage copy : images.list()) {
        if (!copy.name().equals(live.name())) {
          continue;
        }
        if (snapshot.toString().equals(copy.base())) {
          return;
        }
        if (!isOutdated(copy, snapshot, List.of(base.image(), PushSnapshot.imageFor(live)))) {
          progress.note(
              "kept the destination's own live/%s; the source's is there as %s"
                  .formatted(live.name(), snapshot));
          return;
        }
        images.discard(live.name());
      }
      images.create(live.name(), snapshot, base.disk(), live.virtualBytes());
    }
  }

  /** Whether it is an unused clone of an older version, which stays. */
  private boolean isOutdated(LiveImage copy, ImageReference snapshot, List<String> images)
      throws IOException {
    String base = copy.base();
    if (base == null || copy.mayHaveChanges() || copy.usedBy() != null) {
      return false;
    }
    ImageReference old = ImageReference.parse(base);
    try {
      return images.contains(old.name()) && !created(old).isAfter(created(snapshot));
    } catch (NoSuchVersionException e) {
      return false; // the clone has the only copy
    }
  }

  private Instant created(ImageReference version) throws IOException {
    return Instant.parse(replica.show(version).summary().created());
  }
}
