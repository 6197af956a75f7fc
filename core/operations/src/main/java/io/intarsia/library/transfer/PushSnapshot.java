package io.intarsia.library.transfer;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.AutomaticVersion;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.VersionFinder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sends the base of a live image. If no version has that content, it arrives as a version of an
 * image of its own, which is private to the live image's owner.
 */
public record PushSnapshot(LocalTransfer from, Transfer to, Progress progress, RateLimit limit) {
  private record Snapshot(VersionFinder.Found base, Instant time, boolean isVersion) {}

  public static String imageFor(LiveRecord live) {
    return live.name() + ".snapshots";
  }

  /** The live image must have a base. */
  public PushResult run(LiveRecord live) throws IOException {
    Snapshot snapshot = from.workspaces().call(each -> each.read(catalog -> find(catalog, live)));
    if (snapshot.isVersion()) {
      return new PushVersion(from, to, progress, limit).runAlone(snapshot.base().reference());
    }
    String name = imageFor(live);
    boolean isNew = to.images().stream().noneMatch(image -> image.name().equals(name));
    LocalTransfer sender = new LocalTransfer(from.workspaces(), snapshot.base().manifest());
    Offer offer = sender.offerOf(snapshot.base());
    SentVersion sent = offer.version().asSnapshot(live.name(), live.owner(), snapshot.time());
    PushResult result =
        new PushVersion(sender, to, progress, limit)
            .run(new Offer(sent, offer.similar(), null, null), name);
    if (isNew) {
      makePrivate(name, live.owner());
    }
    return result;
  }

  private static Snapshot find(Catalog catalog, LiveRecord live) throws IOException {
    LiveBase base =
        catalog.liveImages().stream()
            .filter(each -> each.id() == live.id())
            .map(LiveEntry::base)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow(() -> new LibraryException("the live image was discarded"));
    Version version = Objects.requireNonNull(catalog.version(base.version()));
    Image image = Objects.requireNonNull(catalog.image(version.id().imageId()));
    AutomaticVersion automatic = AutomaticVersion.of(catalog, version.id());
    return new Snapshot(
        new VersionFinder.Found(image, version),
        automatic == null ? version.created() : automatic.cut(catalog),
        automatic == null && version.present());
  }

  private void makePrivate(String name, String owner) throws IOException {
    try {
      to.adopt(
          new ReplicatedImage(
              name, owner, List.of(), null, false, null, null, Map.of(), Map.of(), false, null),
          true);
    } catch (NotAllowedException e) {
      DebugLog.ignored("the destination takes no settings of images", e);
    }
  }
}
