package io.intarsia.live.overlay;

import static io.intarsia.live.overlay.Layer.BLOCK;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.library.checkin.ChangedRanges;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Layers on a base, seen as one disk with its changed ranges. Closing waits for running reads and
 * fails later ones, so the files can then be closed safely. Thread-safe.
 */
public final class LayerStack implements ByteSource, ChangedRanges {
  /** Random writes rarely land behind so many written blocks. */
  private static final int MIN_LOG_BYTES = 8 * BLOCK;

  private final int nextLayer;
  private final long size;
  private final List<Layer> layers;
  private final ByteSource base;
  private final boolean ownsFiles;
  private final ByteSource belowTop;
  private final ByteSource whole;
  private final Lifetime lifetime;

  /** Shared by a stack and those that extend it, since requests may still be using the former. */
  private static final class Lifetime {
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private volatile boolean isOver;
  }

  /**
   * Layers are oldest first, and a short base is padded with zeros.
   *
   * @param nextLayer the number of the first layer above this stack
   * @param ownsFiles whether closing also closes the layers and the base
   */
  LayerStack(int nextLayer, long size, List<Layer> layers, ByteSource base, boolean ownsFiles) {
    this(nextLayer, size, layers, base, ownsFiles, new Lifetime());
  }

  private LayerStack(
      int nextLayer,
      long size,
      List<Layer> layers,
      ByteSource base,
      boolean ownsFiles,
      Lifetime lifetime) {
    this.lifetime = lifetime;
    this.nextLayer = nextLayer;
    this.size = size;
    this.layers = List.copyOf(layers);
    this.base = base;
    this.ownsFiles = ownsFiles;
    ByteSource source = new ExtendedSource(base, size);
    ByteSource below = source;
    for (Layer layer : layers) {
      below = source;
      source = new LayeredSource(layer, below);
    }
    this.belowTop = below;
    this.whole = source;
  }

  /** A stack with another layer on top. Closing it also closes this one. */
  LayerStack with(Layer layer) {
    List<Layer> more = new ArrayList<>(layers);
    more.add(layer);
    return new LayerStack(nextLayer + 1, size, more, base, false, lifetime);
  }

  /** A stack without the {@code dropped} oldest layers, on a new base. */
  LayerStack rebased(int dropped, ByteSource newBase) {
    List<Layer> kept = layers.subList(dropped, layers.size());
    return new LayerStack(nextLayer, size, kept, newBase, false);
  }

  List<Layer> layers() {
    return layers;
  }

  Layer top() {
    return layers.getLast();
  }

  ByteSource base() {
    return base;
  }

  public int nextLayer() {
    return nextLayer;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public String description() {
    return base.description();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    read(offset, ByteBuffer.wrap(target, targetOffset, length));
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    Ranges.check(this, offset, target.remaining());
    whileOpen(() -> {
      whole.read(offset, target);
      return offset;
    });
  }

  @Override
  public long nextData(long offset) throws IOException {
    return whileOpen(() -> whole.nextData(offset));
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return whileOpen(() -> whole.nextHole(offset));
  }

  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    return whileOpen(() -> whole.seek(data, offset, end));
  }

  /** The area beyond the end of the base counts as changed. */
  @Override
  public long nextChanged(long offset) throws IOException {
    return whileOpen(() -> {
      long found = Math.max(offset, Math.min(base.size(), size));
      for (Layer layer : layers) {
        found = layer.next(true, offset, found);
      }
      return found;
    });
  }

  @Override
  public long nextSame(long offset) throws IOException {
    return whileOpen(() -> {
      long at = offset;
      for (int unchanged = 0; unchanged < layers.size(); ) {
        for (Layer layer : layers) {
          long next = layer.next(false, at);
          unchanged = next == at ? unchanged + 1 : 1;
          at = next;
        }
      }
      return at < base.size() ? at : size;
    });
  }

  /** The first offset in a range that any layer has, else {@code end}. */
  long nextWritten(long offset, long end) throws IOException {
    return whileOpen(() -> {
      long found = end;
      for (Layer layer : layers) {
        found = layer.next(true, offset, found);
      }
      return found;
    });
  }

  /** The end of the longest run from an offset that a single layer has. */
  long endOfWritten(long offset, long end) throws IOException {
    return whileOpen(() -> {
      long found = offset;
      for (Layer layer : layers) {
        found = Math.max(found, layer.next(false, offset, end));
      }
      return found;
    });
  }

  /** The number of the top layer, or of the one before if that is still empty. */
  int lastWrittenLayer() throws IOException {
    return (int)
        whileOpen(() ->
            top().firstWriteNanos() == null && top().isEmpty()
                ? top().number() - 1
                : top().number());
  }

  /** Writes to the uppermost layer. The caller has claimed the blocks. */
  void write(long offset, ByteBuffer source) throws IOException {
    int length = source.remaining();
    whileOpen(() -> {
      for (int done = 0; done < length; ) {
        done += writeSome(offset + done, source.slice(source.position() + done, length - done));
      }
      return offset;
    });
  }

  /** A partial block is written by read-modify-write. */
  private int writeSome(long offset, ByteBuffer source) throws IOException {
    int length = source.remaining();
    int inBlock = (int) (offset % BLOCK);
    int blocks = length / BLOCK * BLOCK;
    if (inBlock == 0 && blocks > 0) {
      top().write(offset, source.slice(0, blocks));
      return blocks;
    }
    long start = offset - inBlock;
    int count = Math.min(length, BLOCK - inBlock);
    byte[] block = new byte[BLOCK];
    whole.read(start, block, 0, (int) Math.min(BLOCK, size - start));
    source.get(0, block, inBlock, count);
    top().write(start, ByteBuffer.wrap(block));
    return count;
  }

  /** Whether a finished write added blocks to the top layer right behind a flushed run of them. */
  boolean isAppend(long offset, long end) throws IOException {
    long start = offset / BLOCK * BLOCK;
    long next = Math.ceilDiv(end, BLOCK) * BLOCK;
    return start >= MIN_LOG_BYTES
        && next < size
        && whileOpen(() ->
            top().isFlushed(start - MIN_LOG_BYTES, start) && !top().isFlushed(next - BLOCK, next)
                ? top().next(false, next, next + 1)
                : -1)
            == next;
  }

  /** Copies claimed blocks into the top layer, up to the first one that it has. */
  void copyUp(long offset, long end) throws IOException {
    whileOpen(() -> {
      int length = (int) (top().next(true, offset, end) - offset) / BLOCK * BLOCK;
      ByteBuffer blocks = ByteBuffer.allocate(length);
      belowTop.read(offset, blocks);
      top().write(offset, blocks);
      return offset;
    });
  }

  /** Zeroes claimed blocks, the last possibly past the end; a no-op if they are unwritten zeros. */
  void zero(long offset, long length) throws IOException {
    whileOpen(() -> {
      long end = Math.min(offset + length, size);
      if (top().mayHaveBlocks(offset, end) || belowTop.seek(true, offset, end) < end) {
        top().zero(offset, length);
      }
      return offset;
    });
  }

  boolean isClosed() {
    return lifetime.isOver;
  }

  @FunctionalInterface
  private interface Operation {
    long run() throws IOException;
  }

  private long whileOpen(Operation operation) throws IOException {
    lifetime.lock.readLock().lock();
    try {
      if (lifetime.isOver) {
        throw new ClosedChannelException();
      }
      return operation.run();
    } finally {
      lifetime.lock.readLock().unlock();
    }
  }

  @Override
  public void close() throws IOException {
    lifetime.lock.writeLock().lock();
    try {
      if (ownsFiles && !lifetime.isOver) {
        layers.forEach(Layer::close);
        base.close();
      }
    } finally {
      lifetime.isOver = true;
      lifetime.lock.writeLock().unlock();
    }
  }
}
