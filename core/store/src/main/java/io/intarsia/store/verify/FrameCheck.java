package io.intarsia.store.verify;

import io.intarsia.bytes.work.ThreadBuffer;
import io.intarsia.store.FrameId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.frame.Bases;
import io.intarsia.store.frame.ChunkVerifier;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.pack.PackedFingerprint;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Checks frames whose stored bytes were read. Thread-safe. */
final class FrameCheck {
  private final PackReader reader;
  private final SegmentCheck index;
  private final Condemned condemned;
  private final FrameSet damagedFrames;
  private final Fingerprints fingerprints;
  private final AtomicLong checkedChunks = new AtomicLong();
  private final ThreadBuffer plainBuffers = new ThreadBuffer();
  private final ThreadBuffer batchBuffers = new ThreadBuffer();

  FrameCheck(
      PackReader reader,
      SegmentCheck index,
      Condemned condemned,
      Fingerprints fingerprints,
      FrameSet damagedFrames) {
    this.fingerprints = fingerprints;
    this.index = index;
    this.condemned = condemned;
    this.reader = reader;
    this.damagedFrames = damagedFrames;
  }

  long checkedChunks() {
    return checkedChunks.get();
  }

  record Stored(FrameId id, PackFrame frame, byte kind, byte[] bytes, int offset) {}

  /** Checks frames of one pack, and all their chunks. */
  void check(List<Stored> frames, PackFindings findings) throws IOException {
    ChunkVerifier verifier = new ChunkVerifier(fingerprints, batchBuffers);
    for (Stored stored : frames) {
      check(stored, verifier, findings);
    }
    verifier.flush();
  }

  private void check(Stored stored, ChunkVerifier verifier, PackFindings findings)
      throws IOException {
    FrameId id = stored.id;
    if (!canBeRead(stored)) {
      findings.markSkipped();
      return;
    }
    byte[] plain = plainBuffers.atLeast(id.plainLength());
    try {
      decode(stored, plain);
    } catch (DamagedException e) {
      unreadable(id, stored.frame, e.what(), findings);
      return;
    } catch (ClosedChannelException | KeyException e) {
      throw e; // an interrupt, or a key that was removed: nothing is known of the frame
    } catch (IOException e) {
      unreadable(id, stored.frame, "cannot read a delta base: " + e.getMessage(), findings);
      return;
    }
    if (stored.kind == PackLayout.OBJECTS) {
      report(stored, mismatchedObjects(stored, plain), findings);
      return;
    }
    List<ChunkVerifier.Chunk> chunks = new ArrayList<>(stored.frame.chunkCount());
    for (PackFrame.Chunk chunk : stored.frame.chunks()) {
      chunks.add(new ChunkVerifier.Chunk(chunk.fingerprint(), chunk.offset(), chunk.length()));
    }
    verifier.add(plain, id.plainLength(), chunks, (_, _, wrong) -> report(stored, wrong, findings));
  }

  private List<Fingerprint> mismatchedObjects(Stored stored, byte[] plain) {
    List<Fingerprint> mismatched = new ArrayList<>();
    for (PackFrame.Chunk chunk : stored.frame.chunks()) {
      Fingerprint found =
          PackedFingerprint.of(fingerprints, stored.kind, plain, chunk.offset(), chunk.length());
      if (!found.equals(chunk.fingerprint())) {
        mismatched.add(chunk.fingerprint());
      }
    }
    return mismatched;
  }

  private void report(Stored stored, List<Fingerprint> mismatched, PackFindings findings) {
    FrameId id = stored.id;
    checkedChunks.addAndGet(stored.frame.chunkCount());
    if (!mismatched.isEmpty()) {
      damagedFrames.add(id);
      String what = "data does not match its fingerprint" + at(id);
      findings.problem(id.offset(), what, mismatched);
    }
  }

  /** The bases of a frame are read twice before they count as damaged, like its own bytes. */
  private void decode(Stored stored, byte[] plain) throws IOException {
    try {
      reader.decode(stored.id, stored.bytes, stored.offset, plain);
    } catch (KeyException | ClosedChannelException e) {
      throw e;
    } catch (IOException e) {
      reader.decode(stored.id, stored.bytes, stored.offset, plain);
    }
  }

  /** False if a base may be missing: the index is damaged, or the pack unpublished or retired. */
  private boolean canBeRead(Stored stored) throws IOException {
    FrameId id = stored.id;
    boolean needsBases =
        index.isComplete() && index.covers(id.pack()) && condemned.isLive(id.pack());
    if (id.codec() != PackLayout.PREFIXED || needsBases) {
      return true;
    }
    try {
      List<Fingerprint> bases = Bases.read(stored.bytes, stored.offset, id.storedLength());
      for (Fingerprint base : bases) {
        if (!index.hasPlace(base, this::isBase)) {
          return TwinCrc.of(stored.bytes, stored.offset, id.storedLength()) != id.checksum();
        }
      }
      return true;
    } catch (InvalidObjectException | DamagedException e) {
      return true; // reading it will reveal that
    }
  }

  private boolean isBase(FrameId frame) {
    return frame.codec() != PackLayout.PREFIXED && !condemned.isCondemned(frame.pack());
  }

  /** Records that a whole frame is unreadable. */
  void unreadable(FrameId id, PackFrame frame, String what, PackFindings findings) {
    damagedFrames.add(id);
    List<Fingerprint> all = frame.chunks().stream().map(PackFrame.Chunk::fingerprint).toList();
    findings.problem(id.offset(), what + at(id), all);
  }

  private static String at(FrameId id) {
    return " (frame at byte " + id.offset() + ")";
  }
}
