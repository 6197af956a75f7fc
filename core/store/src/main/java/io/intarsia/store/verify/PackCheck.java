package io.intarsia.store.verify;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Futures;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.frame.BufferPool;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.session.Condemned;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongConsumer;

/**
 * Checks packs. They are read one at a time in large steps, while other threads check the frames.
 */
final class PackCheck implements AutoCloseable {
  private static final int STEP_BYTES = 4 << 20;
  private static final int CHECKERS_PER_READER = 4;
  private static final int MAX_READERS = 4;

  private final BlobStore blobs;
  private final PackReader reader;
  private final SegmentCheck index;
  private final FrameSample choice;
  private final Damages damages;
  private final FrameSet damagedFrames;
  private final VerifyState state;
  private final LongConsumer progress;
  private final FrameCheck frames;
  private final CheckQueue queue;
  private final BufferPool buffers = new BufferPool(STEP_BYTES);

  /**
   * One reader cannot feed many checkers, so a few reads overlap. They start in order, which keeps
   * the access to a rotating disk nearly sequential.
   */
  private final int readers;

  private long frameBytes;
  private long readBytes;
  private long skippedBytes;

  PackCheck(
      BlobStore blobs,
      PackReader reader,
      Fingerprints fingerprints,
      SegmentCheck index,
      Condemned condemned,
      FrameSample choice,
      Damages damages,
      FrameSet damagedFrames,
      VerifyState state,
      int threads,
      LongConsumer progress) {
    this.blobs = blobs;
    this.reader = reader;
    this.index = index;
    this.choice = choice;
    this.damages = damages;
    this.damagedFrames = damagedFrames;
    this.state = state;
    this.progress = progress;
    this.frames = new FrameCheck(reader, index, condemned, fingerprints, damagedFrames);
    this.queue = new CheckQueue(threads);
    this.readers = Math.min(MAX_READERS, Math.ceilDiv(threads, CHECKERS_PER_READER));
    buffers.keepAtMost(Long.MAX_VALUE); // the queue bounds their number
  }

  long checkedChunks() {
    return frames.checkedChunks();
  }

  /** Stored bytes of all frames, sampled or not. */
  long frameBytes() {
    return frameBytes;
  }

  /** Stored bytes of the frames that were read. */
  long readBytes() {
    return readBytes;
  }

  /** Stored bytes skipped because an interrupted verification found their packs intact. */
  long skippedBytes() {
    return skippedBytes;
  }

  /** Waits until the damage of all packs has been recorded. */
  void await() throws IOException {
    queue.await();
  }

  /** Reads a pack, whose check may finish later. */
  void check(PackId id) throws IOException {
    String key = PackLayout.key(id);
    try {
      long stamp =
          blobs.stamp(key); // stamped before opening, so that a replacement is checked again
      check(id, key, stamp);
    } catch (NoSuchFileException e) {
      if (index.covers(id)
          || blobs.exists(key)) { // otherwise a gc that ran out of space deleted it
        damagedFrames.addAll(id);
        damages.add(key, DamagedException.MISSING, affected(id));
      }
    }
  }

  private void check(PackId id, String key, long stamp) throws IOException {
    try (Blob blob = blobs.open(key)) {
      PackFile pack = PackFile.open(id, blob);
      VerifyState.File file = new VerifyState.File(pack.length(), stamp);
      queue.submit(() -> compareWithIndex(pack));
      if (state.isIntact(id, file) && !choice.isSuspect(id)) {
        long length = pack.frames().stream().mapToLong(PackFrame::storedLength).sum();
        frameBytes += length;
        skippedBytes += length;
        progress.accept(length);
      } else {
        readFrames(pack, blob, new PackFindings(file));
      }
    } catch (ClosedChannelException e) {
      throw e; // closed by an interrupt
    } catch (DamagedException e) {
      queue.submit(() -> checkByIndex(id, e.what()));
    } catch (StoreException | EOFException e) {
      queue.submit(() -> checkByIndex(id, String.valueOf(e.getMessage())));
    }
  }

  private void compareWithIndex(PackFile pack) throws DamagedException {
    String segment = index.findMismatch(pack);
    if (segment != null) {
      damages.add(
          segment,
          "the index does not match the table of contents of "
              + PackLayout.key(pack.id())
              + IndexLayout.ADVICE);
    }
  }

  /** Reads the selected frames, combining consecutive ones into steps of limited size. */
  private void readFrames(PackFile pack, Blob blob, PackFindings findings) throws IOException {
    List<Step> steps = new ArrayList<>();
    RangeList ranges = new RangeList();
    for (Map.Entry<FrameId, PackFrame> frame : pack.locateFrames().entrySet()) {
      FrameId id = frame.getKey();
      frameBytes += id.storedLength();
      if (!choice.takes(pack, id.offset())) {
        findings.markSkipped();
        continue;
      }
      if (steps.isEmpty() || !steps.getLast().accepts(id)) {
        steps.add(new Step(id.offset(), new LinkedHashMap<>()));
      }
      steps.getLast().frames.put(id, frame.getValue());
      ranges.add(id.offset(), id.offset() + id.storedLength());
    }
    readBytes += ranges.bytes();
    if (blob.isRemote()) {
      blob.willNeed(ranges);
    }
    Futures.forEach(steps, readers, step -> read(pack, blob, step, findings));
    finishPart(pack, findings);
  }

  /** Consecutive frames and their byte range in the pack. */
  private record Step(long at, SequencedMap<FrameId, PackFrame> frames) {
    int length() {
      FrameId last = frames.lastEntry().getKey();
      return (int) (last.offset() + last.storedLength() - at);
    }

    boolean accepts(FrameId next) {
      return next.offset() == at + length() && length() + next.storedLength() <= STEP_BYTES;
    }
  }

  private void read(PackFile pack, Blob blob, Step step, PackFindings findings) throws IOException {
    byte[] buffer = buffers.take(Math.max(STEP_BYTES, step.length()));
    List<FrameCheck.Stored> stored = new ArrayList<>();
    step.frames.forEach((id, frame) ->
        stored.add(
            new FrameCheck.Stored(id, frame, pack.kind(), buffer, (int) (id.offset() - step.at))));
    findings.begin();
    try {
      blob.read(step.at, buffer, 0, step.length());
    } catch (ClosedChannelException | KeyException e) {
      throw e;
    } catch (IOException e) {
      DebugLog.retry("cannot read a pack in one piece", e);
      readFrameByFrame(blob, stored, findings);
    }
    queue.submit(() -> {
      frames.check(stored, findings);
      progress.accept(step.length());
      buffers.give(buffer);
      finishPart(pack, findings);
    });
  }

  /** Isolates the unreadable frames after an I/O error, and removes them from the list. */
  private void readFrameByFrame(Blob blob, List<FrameCheck.Stored> stored, PackFindings findings)
      throws IOException {
    for (var rest = stored.iterator(); rest.hasNext(); ) {
      FrameCheck.Stored each = rest.next();
      try {
        blob.read(each.id().offset(), each.bytes(), each.offset(), each.id().storedLength());
      } catch (ClosedChannelException | KeyException e) {
        throw e;
      } catch (IOException e) {
        String what =
            e instanceof UnreadableException cause ? cause.what() : "read error: " + e.getMessage();
        frames.unreadable(each.id(), each.frame(), what, findings);
        rest.remove();
      }
    }
  }

  /** Records the pack's result once its last part has been checked. */
  private void finishPart(PackFile pack, PackFindings findings) {
    if (!findings.end()) {
      return;
    }
    if (findings.isDamaged()) {
      damages.add(PackLayout.key(pack.id()), findings.what(), findings.affected());
    } else if (findings.isIntact()) {
      state.markIntact(pack.id(), findings.file());
    }
  }

  /** Header, footer or table of contents is damaged; the frames may be intact. */
  private void checkByIndex(PackId id, String what) throws IOException {
    List<Fingerprint> affected = new ArrayList<>();
    for (Map.Entry<FrameId, List<Fingerprint>> frame : index.framesOf(id).entrySet()) {
      byte[] plain = new byte[frame.getKey().plainLength()];
      try {
        reader.read(frame.getKey(), plain);
        progress.accept(frame.getKey().storedLength());
      } catch (ClosedChannelException | KeyException e) {
        throw e;
      } catch (IOException e) {
        damagedFrames.add(frame.getKey());
        affected.addAll(frame.getValue());
      }
    }
    damages.add(PackLayout.key(id), what, affected);
  }

  private List<Fingerprint> affected(PackId id) throws DamagedException {
    List<Fingerprint> affected = new ArrayList<>();
    index.framesOf(id).values().forEach(affected::addAll);
    return affected;
  }

  @Override
  public void close() {
    queue.close();
  }
}
