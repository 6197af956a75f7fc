package io.intarsia.live.overlay;

import static io.intarsia.live.overlay.Layer.BLOCK;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * A writable disk: an overlay on top of a base that never changes. One process at a time may have
 * it open. A commit takes three steps:
 *
 * <ol>
 *   <li>{@link #seal} gives the disk as it is at that moment, while writing goes on;
 *   <li>the caller stores it, and records durably that the stored disk is the base and {@link
 *       LayerStack#nextLayer} the first layer;
 *   <li>{@link #rebase} drops the layers that the base has now.
 * </ol>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The lock order is: this object's monitor, {@code changes}, and then either {@code flushing}
 *       or one claim of {@code blockLocks}. {@link #flush} needs {@code changes} out of order, so
 *       it only tries to lock it. The shared lock cannot be upgraded. {@link #cut} takes the
 *       monitors of all its disks first.
 *   <li>A write holds {@code changes} shared and a claim on its blocks, and goes to the top layer.
 *       Adding a layer and clearing the write log hold {@code changes} exclusively. A layer is
 *       flushed before another covers it.
 *   <li>The monitor guards {@code sealed} and every assignment to {@code stack}. A rebase keeps the
 *       top layer, so it does not stop requests. It publishes the new stack before it closes the
 *       old one, and a request that finds its stack closed starts again.
 *   <li>Reads take none of these locks, except for a claim if the disk is encrypted.
 *   <li>{@code syncFailure} and {@code closed} are set under {@code flushing}, and are never reset.
 * </ul>
 */
public final class LayeredDisk implements WritableDisk {
  /** The most bytes zeroed in one step: eight pages of the bitmap. */
  private static final long MAX_ZEROED_BYTES = 1L << 30;

  private static final int COPY_AHEAD_BYTES = 256 << 10;
  private static final long POLL_MILLIS = 100;

  /** While a write is stalled, a commit delays the others for about a tenth of the time. */
  private static final int POLLS_PER_WAIT = 100;

  private final LayerDirectory directory;
  private final long size;
  private final boolean encrypted;
  private final BlockLocks blockLocks = new BlockLocks();

  /** Shared by writers; exclusive while a layer is added. */
  private final ReentrantReadWriteLock changes = new ReentrantReadWriteLock();

  /** Serializes flushes. Those that wait usually find nothing left to do. */
  private final Object flushing = new Object();

  /** The results of {@link #sealed}, whose files a rebase or close will close. */
  private final List<LayerStack> sealed = new ArrayList<>();

  private volatile LayerStack stack;
  private volatile @Nullable SyncFailedException syncFailure;
  private volatile boolean closed;
  private volatile boolean isDurable = true;

  private LayeredDisk(LayerDirectory directory, LayerStack stack, boolean encrypted) {
    this.directory = directory;
    this.size = stack.size();
    this.stack = stack;
    this.encrypted = encrypted;
  }

  /**
   * Creates an overlay with the empty layer 0 in an existing, empty directory.
   *
   * @param size of the disk in bytes, at least that of its base
   * @param key 64 bytes, or empty for no encryption
   */
  public static void create(Path directory, long size, byte[] key) throws IOException {
    create(directory, 0, size, key);
  }

  /** Creates an empty overlay that begins with this layer. */
  public static void create(Path directory, int firstLayer, long size, byte[] key)
      throws IOException {
    if (size <= 0 || size > Layer.MAX_DISK_BYTES) {
      throw new IOException(
          "invalid disk size of " + size + " bytes: the size must be 1 byte to 64 TiB");
    }
    new LayerDirectory(directory, LayerKeys.fixed(key)).create(firstLayer, size, 1);
  }

  /**
   * Opens an overlay, deleting the layers before {@code firstLayer}, which the base contains. Takes
   * ownership of the base, even if it fails, and pads it with zeros.
   */
  public static LayeredDisk open(Path directory, int firstLayer, ByteSource base, byte[] key)
      throws IOException {
    return open(directory, firstLayer, base, LayerKeys.fixed(key), false);
  }

  /** Opens an overlay, and optionally keeps the layers before {@code firstLayer}. */
  public static LayeredDisk open(
      Path directory, int firstLayer, ByteSource base, LayerKeys keys, boolean keepsCommitted)
      throws IOException {
    try {
      LayerDirectory files = new LayerDirectory(directory, keys);
      List<Layer> layers = files.openFrom(firstLayer, keepsCommitted);
      int nextLayer = firstLayer + layers.size();
      long size = layers.getFirst().size();
      LayerStack stack = new LayerStack(nextLayer, size, layers, base, false);
      return new LayeredDisk(files, stack, !keys.areEmpty());
    } catch (IOException | RuntimeException e) {
      base.close();
      throw e;
    }
  }

  /** Opens the result of {@link #seal}, even in another process. Takes ownership of the base. */
  public static LayerStack openSealed(
      Path directory, int firstLayer, int nextLayer, ByteSource base, LayerKeys keys)
      throws IOException {
    LayerDirectory files = new LayerDirectory(directory, keys);
    try (Layer above = files.open(nextLayer)) {
      return new LayerStack(nextLayer, above.size(), files.open(firstLayer, nextLayer), base, true);
    } catch (IOException | RuntimeException e) {
      base.close();
      throw e;
    }
  }

  /** Grows a closed disk; returns false if an interrupted commit left several layers. */
  public static boolean extend(Path directory, int firstLayer, long size) throws IOException {
    LayerDirectory files = new LayerDirectory(directory, LayerKeys.fixed(new byte[0]));
    if (size > Layer.MAX_DISK_BYTES) {
      throw new IOException("invalid disk size of " + size + " bytes: the maximum is 64 TiB");
    }
    if (!files.isSingle(firstLayer)) {
      return false;
    }
    files.extend(firstLayer, size);
    return true;
  }

  /** Size of the disk, also while another process has it open. */
  public static long size(Path directory, int firstLayer) throws IOException {
    return LayerHeader.read(directory.resolve(Integer.toString(firstLayer))).size();
  }

  /** Bytes that the blocks of all layers take on the host. */
  public static long writtenBytes(Path directory) throws IOException {
    return LayerDirectory.usedBytes(directory);
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public String description() {
    return stack.description();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    read(offset, ByteBuffer.wrap(target, targetOffset, length));
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    int length = target.remaining();
    Ranges.check(this, offset, length);
    if (encrypted) {
      // a torn read of an encrypted block would decrypt to garbage
      try (BlockLocks.Claim claim = claim(offset, length)) {
        with(view -> view.read(offset, target));
      }
    } else {
      with(view -> view.read(offset, target));
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    return seek(true, offset, size);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return seek(false, offset, size);
  }

  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    long[] found = new long[1];
    with(view -> found[0] = view.seek(data, offset, end));
    return found[0];
  }

  @Override
  public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    write(offset, ByteBuffer.wrap(source, sourceOffset, length));
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    int length = source.remaining();
    Ranges.check(this, offset, length);
    change(offset, length, view -> view.write(offset, source));
    if (isDurable && length > 0 && length < COPY_AHEAD_BYTES) {
      copyAheadOfAppend(offset, offset + length);
    }
  }

  /**
   * Flushing a new block takes two syncs, one for its data and one for its bit. So the blocks after
   * an append to a log or journal are added in advance, and the next appends only overwrite them.
   */
  private void copyAheadOfAppend(long offset, long end) {
    long from = Math.ceilDiv(end, BLOCK) * BLOCK;
    long to = Math.min(from + COPY_AHEAD_BYTES, size);
    try {
      if (stack.isAppend(offset, end)) {
        change(from, to - from, view -> view.copyUp(from, to));
      }
    } catch (IOException e) {
      return; // the write itself has succeeded, and a later one reports a lasting failure
    }
  }

  @Override
  public void zero(long offset, long length) throws IOException {
    Ranges.check(this, offset, length);
    long end = offset + length;
    long wholeFrom = Math.ceilDiv(offset, BLOCK) * BLOCK;
    long wholeEnd = (end == size ? Math.ceilDiv(end, BLOCK) : end / BLOCK) * BLOCK;
    if (wholeFrom >= wholeEnd) {
      write(offset, new byte[(int) length], 0, (int) length);
      return;
    }
    write(offset, new byte[BLOCK], 0, (int) (wholeFrom - offset));
    for (long at = wholeFrom; at < wholeEnd; at += MAX_ZEROED_BYTES) {
      long from = at;
      long count = Math.min(wholeEnd - at, MAX_ZEROED_BYTES);
      change(from, count, view -> view.zero(from, count));
    }
    if (wholeEnd < end) {
      write(wholeEnd, new byte[BLOCK], 0, (int) (end - wholeEnd));
    }
  }

  private void change(long offset, long length, IoConsumer<LayerStack> change) throws IOException {
    if (length == 0) {
      return;
    }
    assert !Thread.holdsLock(flushing) : "lock order";
    changes.readLock().lock();
    try (BlockLocks.Claim claim = claim(offset, length)) {
      with(change);
    } finally {
      changes.readLock().unlock();
    }
    if (stack.top().needsFlush()) {
      flush();
      flushExclusively();
    }
  }

  /** The write log can be cleared only while there are no writes. */
  private void flushExclusively() throws IOException {
    lockExclusively();
    try {
      if (stack.top().needsFlush()) {
        flush();
      }
    } finally {
      changes.writeLock().unlock();
    }
  }

  private void lockExclusively() {
    assert !Thread.holdsLock(flushing) : "lock order";
    assert changes.getReadHoldCount() == 0 : "the shared lock cannot be upgraded";
    changes.writeLock().lock();
  }

  /** A write may wait hours for a remote base. Queuing behind it would stop all other writes. */
  private static void lockBetweenWrites(List<LayeredDisk> disks) throws InterruptedException {
    for (int polls = 0; !tryLockAll(disks, polls % POLLS_PER_WAIT == 0 ? 1 : 0); polls++) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static boolean tryLockAll(List<LayeredDisk> disks, int seconds)
      throws InterruptedException {
    int locked = 0;
    try {
      while (locked < disks.size()
          && disks.get(locked).changes.writeLock().tryLock(seconds, TimeUnit.SECONDS)) {
        locked++;
      }
      return locked == disks.size();
    } finally {
      if (locked < disks.size()) {
        unlockAll(disks.subList(0, locked));
      }
    }
  }

  private static void unlockAll(List<LayeredDisk> disks) {
    disks.forEach(disk -> disk.changes.writeLock().unlock());
  }

  /** Runs a request during which no layer is added. It may claim blocks. */
  void betweenCuts(IoConsumer<LayerStack> request) throws IOException {
    changes.readLock().lock();
    try {
      with(request);
    } finally {
      changes.readLock().unlock();
    }
  }

  BlockLocks.Claim claim(long offset, long length) {
    return blockLocks.claim(offset / BLOCK, Math.ceilDiv(offset + length, BLOCK));
  }

  /** Retries the request if a rebase intervened. */
  private void with(IoConsumer<LayerStack> request) throws IOException {
    while (true) {
      requireUsable();
      LayerStack view = stack;
      try {
        request.accept(view);
        return;
      } catch (ClosedChannelException e) {
        if (view.equals(stack)) {
          throw e;
        }
      }
    }
  }

  private void requireUsable() throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    SyncFailedException failure = syncFailure;
    if (failure != null) {
      throw new IOException(
          "writes were lost, so the live image must be reopened: " + failure.getMessage(), failure);
    }
  }

  @Override
  public void flush() throws IOException {
    synchronized (flushing) {
      requireUsable();
      try {
        if (isDurable) {
          stack.top().flush();
        } else {
          stack.top().flushToPageCache();
        }
        if (changes.writeLock().tryLock()) {
          try {
            stack.top().clearLog();
          } finally {
            changes.writeLock().unlock();
          }
        }
      } catch (SyncFailedException e) {
        syncFailure = e;
        throw e;
      }
    }
  }

  /** Lets flushes skip their syncs, for a disk that is not needed after a power failure. */
  public void skipSyncs() {
    isDurable = false;
  }

  /** Ends {@link #skipSyncs}, and syncs all earlier writes. */
  public void makeDurable() throws IOException {
    synchronized (flushing) {
      requireUsable();
      try {
        if (!isDurable) {
          stack.top().syncAll();
          isDurable = true;
        }
      } catch (SyncFailedException e) {
        syncFailure = e;
        throw e;
      }
    }
  }

  /**
   * Returns a read-only snapshot and directs new writes to a new layer. Requests pause only for
   * those in flight and their flush. Without new writes, returns the same snapshot again.
   */
  public LayerStack seal() throws IOException {
    return sealed(cut(List.of(this)).getFirst());
  }

  /**
   * Directs the new writes of several disks to new layers at one instant, and returns the numbers
   * of their top layers for {@link #sealed}. All callers must list shared disks in the same order.
   */
  public static List<Integer> cut(List<LayeredDisk> disks) throws IOException {
    return cut(disks, 0);
  }

  private static List<Integer> cut(List<LayeredDisk> disks, int entered) throws IOException {
    if (entered < disks.size()) {
      synchronized (disks.get(entered)) {
        return cut(disks, entered + 1);
      }
    }
    Map<LayeredDisk, Layer> prepared = new HashMap<>();
    try {
      for (LayeredDisk disk : disks) {
        disk.makeDurable(); // only a sync reveals that the host has failed to write
        disk.flush();
        disk.prepareLayer(prepared);
      }
      if (!prepared.isEmpty()) {
        pushLayers(disks, prepared);
      }
    } catch (IOException e) {
      for (Map.Entry<LayeredDisk, Layer> unused : prepared.entrySet()) {
        unused.getValue().close();
        unused.getKey().directory.delete(unused.getValue().number());
      }
      throw e;
    }
    return disks.stream().map(disk -> disk.stack.top().number()).toList();
  }

  /** Creates the next layer, unless the top one is empty. */
  private void prepareLayer(Map<LayeredDisk, Layer> prepared) throws IOException {
    if (!prepared.containsKey(this) && !stack.top().isEmpty()) {
      int number = stack.nextLayer();
      directory.create(number, size, epoch());
      prepared.put(this, directory.open(number));
    }
  }

  private static void pushLayers(List<LayeredDisk> disks, Map<LayeredDisk, Layer> prepared)
      throws IOException {
    pauseWrites(disks);
    try {
      for (LayeredDisk disk : disks) {
        disk.flush();
        disk.prepareLayer(prepared); // its first write may have arrived meanwhile
      }
      prepared.forEach((disk, layer) -> disk.stack = disk.stack.with(layer));
    } finally {
      unlockAll(disks);
    }
  }

  private static void pauseWrites(List<LayeredDisk> disks) {
    if (!Waits.untilInterrupted(() -> lockBetweenWrites(disks))) {
      disks.forEach(LayeredDisk::lockExclusively);
    }
  }

  /** The epoch of the data key that protects new writes; 1 without encryption. */
  public int epoch() {
    return stack.top().epoch();
  }

  /**
   * Puts new writes under the store's newest data key, in a new layer unless the top one is empty.
   * Writes pause meanwhile, so none uses an older key once {@link OverlayEpochs} shows this one.
   */
  public synchronized void followRotation() throws IOException {
    int epoch = directory.keys().newestEpoch();
    if (epoch <= epoch()) {
      return;
    }
    makeDurable();
    flush();
    pauseWrites(List.of(this));
    try {
      flush();
      if (stack.top().isEmpty()) {
        changeTopKey(epoch);
      } else {
        addLayer(epoch);
      }
    } finally {
      changes.writeLock().unlock();
    }
  }

  private void changeTopKey(int epoch) throws IOException {
    synchronized (flushing) {
      try {
        stack.top().changeKey(directory.keys(), epoch);
      } catch (SyncFailedException e) {
        syncFailure = e;
        throw e;
      }
    }
  }

  private void addLayer(int epoch) throws IOException {
    int number = stack.nextLayer();
    try {
      directory.create(number, size, epoch);
      stack = stack.with(directory.open(number));
    } catch (IOException e) {
      directory.delete(number);
      throw e;
    }
  }

  /** The disk below a layer, for {@link #rebase}. Another process may have made the cut. */
  public synchronized LayerStack sealed(int nextLayer) throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    List<Layer> below =
        stack.layers().stream().filter(layer -> layer.number() < nextLayer).toList();
    LayerStack snapshot = new LayerStack(nextLayer, size, below, stack.base(), false);
    sealed.removeIf(LayerStack::isClosed);
    sealed.add(snapshot);
    return snapshot;
  }

  /** Whether any layer has blocks. */
  public synchronized boolean hasWrites() throws IOException {
    for (Layer layer : stack.layers()) {
      if (!layer.isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * When the oldest layer was first written since the disk was opened, as {@link System#nanoTime};
   * null if none was. Takes no lock and reads no file.
   */
  public @Nullable Long firstWriteNanos() {
    return stack.layers().stream()
        .map(Layer::firstWriteNanos)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /**
   * Takes ownership of a new base with the bytes of {@code committed}, and deletes the committed
   * layers. The caller must have durably recorded the new base and {@link LayerStack#nextLayer}.
   *
   * @throws IOException if the deletion fails; the rebase still holds, and the next open retries
   */
  public synchronized void rebase(ByteSource base, LayerStack committed) throws IOException {
    if (closed) { // the next open deletes the layers
      base.close();
      return;
    }
    LayerStack old = stack;
    List<Layer> dropped = committed.layers();
    assert dropped.size() < old.layers().size() : "the top layer must remain";
    stack = old.rebased(dropped.size(), base);
    old.close();
    closeSnapshots();
    dropped.forEach(Layer::close);
    old.base().close();
    for (Layer layer : dropped) {
      directory.delete(layer.number());
    }
  }

  private void closeSnapshots() throws IOException {
    for (LayerStack each : sealed) {
      each.close();
    }
    sealed.clear();
  }

  /** Flushes, and also closes the sealed snapshots. */
  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    lockExclusively();
    try {
      if (syncFailure == null) {
        flush();
      }
    } finally {
      synchronized (flushing) {
        closed = true;
      }
      changes.writeLock().unlock();
      stack.close();
      closeSnapshots();
      stack.layers().forEach(Layer::close);
      stack.base().close();
    }
  }
}
