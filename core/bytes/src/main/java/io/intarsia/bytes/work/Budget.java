package io.intarsia.bytes.work;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much memory and how many threads an operation may use.
 *
 * <p>Caches are sized from the {@linkplain #baseHeap base heap}, so that small jobs stay small on a
 * large host. Threads, and the data that a job cannot do without, may fill the {@link #capacity}.
 *
 * <p>Each running operation reserves the memory that it needs with two threads. The rest pays for
 * additional threads, in equal shares. Operations ask for their share as they go, so they shrink
 * when another one starts and grow when it ends. A reservation never blocks, so the budget cannot
 * deadlock. Thread-safe.
 */
public final class Budget {
  /** The heap that a check-in with few files, a check-out or a verification needs. */
  public static final long OPERATION_BYTES = 128L << 20;

  /** The heap that an operation needs if it only passes data through. */
  public static final long STREAM_BYTES = 24L << 20;

  /** The buffers that each additional thread keeps busy, with frames of the default size. */
  private static final long THREAD_BYTES = 12L << 20;

  /** Covered by an operation's reservation. */
  private static final int BASE_THREADS = 2;

  /** Bounds the buffers in a large heap too. */
  private static final int MAX_THREADS = 32;

  /** Caches have their usual sizes in a heap of at least this size. */
  private static final long USUAL_HEAP_BYTES = 400L << 20;

  /** Operations also wait for disks and networks, so even a small host overlaps this many. */
  private static final int MIN_OVERLAP = 8;

  private static final long SAMPLE_NANOS = 200_000_000;

  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
  private static final long BASE_HEAP_BYTES = Math.min(HEAP_BYTES, 420L << 20);
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  private static volatile int limit = Integer.MAX_VALUE;
  private static volatile Load load = new Load(0, 0, THREAD_BYTES);
  private static volatile @Nullable Sample sample;

  private Budget() {}

  private record Sample(long capacityBytes, long nanos) {}

  /** The JVM's limit in bytes, for messages. The host may not have that much to spare. */
  public static long maxHeap() {
    return HEAP_BYTES;
  }

  /** The bytes of heap that any job may count on: 420 MiB, or all of a smaller heap. */
  public static long baseHeap() {
    return BASE_HEAP_BYTES;
  }

  /** The bytes of heap that this process may fill at this moment; at least the base heap. */
  public static long capacity() {
    Sample last = sample;
    long now = System.nanoTime();
    if (last == null || now - last.nanos > SAMPLE_NANOS) {
      last = new Sample(capacity(HostMemory.LOCAL, BASE_HEAP_BYTES, HEAP_BYTES), now);
      sample = last;
    }
    return last.capacityBytes;
  }

  /**
   * A process leaves as much memory available as it takes. Parallel backups see each other's use,
   * so they leave room for the host's VMs without having to communicate.
   */
  static long capacity(HostMemory host, long minBytes, long maxBytes) {
    return minBytes == maxBytes
        ? maxBytes
        : Math.clamp((host.available() + host.resident()) / 2, minBytes, maxBytes);
  }

  /** The bytes that the kernel can probably keep in its page cache for each running operation. */
  public static long pageCache() {
    return HostMemory.LOCAL.available() / 2 / Math.max(1, load.operations);
  }

  /** The bytes of the capacity that no running operation has reserved; may be negative. */
  public static long unreserved() {
    return capacity() - load.reservedBytes;
  }

  /**
   * The running operations, the sum of their reservations, and the cost of an additional thread.
   */
  record Load(int operations, long reservedBytes, long threadBytes) {
    /** The threads of each operation, given the memory, processors and limit of the process. */
    int threads(long heapBytes, int processors, int limit) {
      int sharers = Math.max(1, operations);
      long reserved = operations == 0 ? OPERATION_BYTES : reservedBytes;
      if (sharers > 1 && reserved > heapBytes) {
        return 1;
      }
      long spare = Math.max(0, heapBytes - heapBytes / 4 - reserved); // a quarter caches frames
      long affordable = Math.min(MAX_THREADS, BASE_THREADS + spare / sharers / threadBytes);
      return Math.clamp(Math.min(affordable, limit / sharers), 1, processors);
    }
  }

  /** An operation's memory, which is released by the first call of {@link #close}. */
  public interface Reservation extends AutoCloseable {
    @Override
    void close();
  }

  /** Registers an operation that needs this much heap with two threads. */
  public static Reservation reserve(long bytes) {
    add(1, bytes);
    AtomicBoolean isOpen = new AtomicBoolean(true);
    return () -> {
      if (isOpen.getAndSet(false)) {
        add(-1, -bytes);
      }
    };
  }

  private static synchronized void add(int operations, long bytes) {
    load = new Load(load.operations + operations, load.reservedBytes + bytes, load.threadBytes);
  }

  /** Raises the cost of a thread for the rest of the process, for a store with large frames. */
  public static synchronized void raiseThreadCost(long bytes) {
    load = new Load(load.operations, load.reservedBytes, Math.max(bytes, load.threadBytes));
  }

  /** Limits the threads of all operations together; each still gets at least one. */
  public static void limitThreads(int threads) {
    limit = threads;
  }

  /** The processors, or the configured limit if that is lower. Ignores memory. */
  public static int threadLimit() {
    return Math.min(PROCESSORS, limit);
  }

  /** The threads that each operation may use at this moment. */
  public static int threads() {
    return threads(load);
  }

  /** The same for work that needs more than the usual memory for each thread. */
  public static int threads(long bytesEach) {
    Load now = load;
    return threads(
        new Load(now.operations, now.reservedBytes, Math.max(bytesEach, now.threadBytes)));
  }

  /** Asks the kernel only if the base heap does not pay for all processors. */
  private static int threads(Load now) {
    int threads = now.threads(BASE_HEAP_BYTES, PROCESSORS, limit);
    return threads == threadLimit() ? threads : now.threads(capacity(), PROCESSORS, limit);
  }

  /** How many operations the memory and the processors allow at once; at least 1. */
  public static int maxOperations() {
    return Math.clamp(capacity() / OPERATION_BYTES, 1, Math.max(MIN_OVERLAP, PROCESSORS));
  }

  /**
   * How many more processes with a full base heap would leave a quarter of the available memory.
   */
  public static int spareProcesses() {
    return spareProcesses(BASE_HEAP_BYTES + BASE_HEAP_BYTES / 2);
  }

  /** The same for processes of this size. */
  public static int spareProcesses(long bytesEach) {
    return Math.clamp(HostMemory.LOCAL.available() / 4 * 3 / bytesEach, 0, Integer.MAX_VALUE);
  }

  /** The size of a cache or window, reduced in proportion if the heap is small. */
  public static int scaled(int usualSize) {
    return (int) (usualSize * Math.min(HEAP_BYTES, USUAL_HEAP_BYTES) / USUAL_HEAP_BYTES);
  }
}
