package io.intarsia.live;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.CutDisk;
import io.intarsia.library.live.LiveJournals;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords.Preparation;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Journals.Head;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A takeover from a host that cannot be asked. It replays each journal into a scratch overlay, and
 * stores that with the takeover's records. So the new host has nothing that only it knows.
 */
final class JournalReplay {
  private final LibraryServices library;
  private final LiveJournals journals;
  private final List<LiveRecord> disks;
  private final Map<Long, Head> fenced;
  private final Preparation preparation;
  private final List<CutDisk> replayed = new ArrayList<>();

  private JournalReplay(
      LibraryServices library, LiveJournals journals, LiveRecord live, Preparation preparation)
      throws IOException {
    this.library = library;
    this.journals = journals;
    this.disks = library.liveRecords().groupOf(live);
    this.fenced = journals.fence(disks);
    this.preparation = preparation;
  }

  /**
   * Takes over a live image with the other disks of its VM.
   *
   * @param skipsDamage whether a damaged journal makes all of them resume from their last commit
   */
  static void takeOver(
      LibraryServices library, LiveRecord live, boolean skipsDamage, Preparation preparation)
      throws IOException {
    LiveJournals journals = library.liveRecords().journals();
    try {
      if (journals != null) {
        new JournalReplay(library, journals, live, preparation).replayFrom(0);
        return;
      }
    } catch (DamagedException e) {
      if (!e.file().startsWith("journal/")) {
        throw e;
      }
      if (!skipsDamage) {
        throw new LibraryException(
            "cannot replay the journal of '%s': %s; use --force to resume from the last commit"
                .formatted(live.name(), e.getMessage()),
            e);
      }
    }
    library.liveRecords().takeOver(live, preparation);
  }

  /** Keeps each scratch overlay open until the records are written. */
  private void replayFrom(int index) throws IOException {
    if (index == disks.size()) {
      try (Closeable _ = library.liveRecords().cacheUploads()) {
        journals.takeOver(disks, fenced, replayed, preparation);
      }
      return;
    }
    LiveRecord live = disks.get(index);
    Head head = Objects.requireNonNull(fenced.get(live.id()));
    if (!head.isComplete()) {
      replayFrom(index + 1);
      return;
    }
    Path scratch = new LiveDirectory(library.directory()).root().resolve("replay-" + live.id());
    DirectoryOwner.createDirectories(scratch);
    try (LiveLock _ = LiveLock.take(scratch, live.name());
        Closeable _ = () -> FileTrees.deleteUnlessOpen(scratch);
        LayeredDisk disk = open(LiveDirectory.layers(scratch), live, head)) {
      replay(live, head, disk);
      replayFrom(index + 1);
    }
  }

  private LayeredDisk open(Path layers, LiveRecord live, Head head) throws IOException {
    FileTrees.delete(layers); // left by a takeover that was killed
    Files.createDirectory(layers);
    byte[] key = new byte[library.liveRecords().key(live).length];
    new SecureRandom().nextBytes(key);
    LayeredDisk.create(layers, Math.max(head.diskBytes(), live.virtualBytes()), key);
    return LayeredDisk.open(layers, 0, OpenImage.base(library, live), key);
  }

  private void replay(LiveRecord live, Head head, LayeredDisk disk) throws IOException {
    disk.skipSyncs();
    journals.read(
        head,
        live.firstLayer(),
        (offset, length, data) -> {
          if (data == null) {
            disk.zero(offset, length);
          } else {
            disk.write(offset, data, 0, data.length);
          }
        });
    if (disk.hasWrites()) {
      LayerStack stack = disk.seal();
      replayed.add(new CutDisk(live, stack, stack, live.firstLayer()));
    }
  }
}
