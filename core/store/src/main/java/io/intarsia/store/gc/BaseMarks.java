package io.intarsia.store.gc;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Marks the bases of all frames in dependent packs that are not about to be condemned, including
 * dead frames, which check-ins may still build on. Bases have no bases themselves, so marking them
 * revives no dependent pack. Also estimates the gain from replacing chunks that are live only as
 * bases. Requires the gc lock.
 */
final class BaseMarks implements AutoCloseable {
  private final Marks marks;
  private final PackReader reader;
  private final WantedBases wanted;
  private final Set<PackId> done = new HashSet<>();
  private final KeptBases kept = new KeptBases();
  private final BaseGroups groups = new BaseGroups();
  private double keptBytes;

  /** Takes ownership of {@code reader}. */
  BaseMarks(Marks marks, BlobStore blobs, PackReader reader) {
    this.marks = marks;
    this.reader = reader;
    this.wanted = new WantedBases(marks, blobs);
  }

  static boolean areNeeded(IndexView view) throws IOException {
    for (IndexSegment segment : view.segments()) {
      if (segment.packs().stream().anyMatch(pack -> pack.kind() == PackLayout.DEPENDENT)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Adds marks for the bases of all packs that are not {@code isDead}.
   *
   * @param now the index, which may cover more packs than the marks do
   * @throws DamagedException if the bases of a pack cannot be read
   */
  void mark(IndexView now, Predicate<PackId> isDead) throws IOException {
    for (IndexSegment segment : now.segments()) {
      boolean[] chosen = new boolean[segment.packs().size()];
      boolean any = false;
      for (int i = 0; i < chosen.length; i++) {
        SegmentPack pack = segment.packs().get(i);
        chosen[i] =
            pack.kind() == PackLayout.DEPENDENT && !isDead.test(pack.id()) && done.add(pack.id());
        any |= chosen[i];
      }
      if (any) {
        mark(segment, chosen, now.condemned());
      }
    }
  }

  private void mark(IndexSegment segment, boolean[] chosen, Condemned condemned)
      throws IOException {
    for (int number = 0; number < segment.frameCount(); number++) {
      if (chosen[segment.packOfFrame(number)]) {
        FrameId frame = segment.frame(number);
        boolean mayBeDeleted = condemned.isCondemned(frame.pack());
        mark(frame, bases(frame, mayBeDeleted));
      }
    }
  }

  private void mark(FrameId frame, List<Fingerprint> bases) throws IOException {
    boolean[] isWanted = null;
    for (int i = 0; i < bases.size(); i++) {
      Marks.Entry entry = marks.markBase(bases.get(i));
      if (entry != null) {
        if (isWanted == null) {
          isWanted = wanted.of(frame, bases.size());
        }
        keep(frame, entry, isWanted[i], (double) frame.storedLength() / bases.size());
      }
    }
  }

  /** Records which pack keeps a base; {@code gain} is the bytes saved by replacing the base. */
  private void keep(FrameId frame, Marks.Entry base, boolean isWanted, double gain)
      throws DamagedException {
    int user = groups.number(frame.pack());
    int owner = kept.owner(base);
    if (owner < 0) {
      keptBytes += marks.storedLength(base);
    } else {
      groups.join(owner, user);
      if (!isWanted || kept.isWanted(base)) {
        return;
      }
      groups.save(owner, -marks.storedLength(base));
    }
    groups.save(user, isWanted ? gain : marks.storedLength(base));
    if (isWanted) {
      groups.addWantedBase(user, marks.storedLength(base));
    }
    kept.put(base, user, isWanted);
  }

  private List<Fingerprint> bases(FrameId frame, boolean mayBeDeleted) throws IOException {
    try {
      return reader.bases(frame);
    } catch (DamagedException e) {
      if (mayBeDeleted) {
        return List.of(); // it is deleted already, or condemned because it is damaged
      }
      throw e;
    }
  }

  /** Packs that keep otherwise dead bases alive. */
  List<BaseGroups.Group> groups() {
    return groups.groups();
  }

  /** Stored bytes that are live only as bases. */
  double keptBytes() {
    return keptBytes;
  }

  /** Stored bytes that would be saved if no pack kept anything. */
  double savedBytes() {
    double bytes = 0;
    for (BaseGroups.Group group : groups.groups()) {
      bytes += group.savedBytes();
    }
    return bytes;
  }

  /** Unmarks the bases that only these packs keep alive. */
  void replaceBasesOf(Set<PackId> packs) {
    kept.forEach((base, owner) -> {
      if (packs.contains(groups.pack(owner))) {
        marks.unmarkBase(base);
      }
    });
  }

  /** Closes the packs; the marks remain. */
  @Override
  public void close() throws IOException {
    reader.close();
  }
}
