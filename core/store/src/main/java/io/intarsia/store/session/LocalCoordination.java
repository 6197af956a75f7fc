package io.intarsia.store.session;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.HousekeepingFiles;
import io.intarsia.bytes.work.Activity;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Coordination through file locks in the store's directory.
 *
 * <p>Closing any descriptor of a file releases the process's lock on it. So this process's session
 * files are tracked JVM-wide and never reopened, and a lock file is opened only under the JVM's own
 * lock for it.
 */
public final class LocalCoordination implements Coordination {
  /**
   * An empty file that exists while the inventory can be trusted. Releases up to 0.7.0 take it for
   * a dead session, so they delete it when they open the store for writing.
   */
  public static final String INVENTORY_MARKER = "sessions/0000000000000000-inventory";

  private static final Map<Path, LocalSession> SESSIONS = new ConcurrentHashMap<>();
  private static final Map<Path, ReentrantLock> LOCKS = new ConcurrentHashMap<>();

  private static final int SESSION_NAME_LENGTH = 16;
  private static final int POLLS_PER_OBSERVATION = 100;

  private final Path root;

  public LocalCoordination(Path root) throws IOException {
    this.root = root.toRealPath();
  }

  @Override
  public Held lock(Lock lock) throws IOException {
    Path file = root.resolve("locks").resolve(lock.fileName());
    ReentrantLock inProcess = LOCKS.computeIfAbsent(file, path -> new ReentrantLock());
    try (Activity.Scope _ = Activity.queued()) {
      inProcess.lock();
    }
    boolean done = false;
    try {
      if (inProcess.getHoldCount() > 1) {
        throw new IllegalStateException("the " + lock + " lock is already held by this thread");
      }
      Held held = new HeldFile(inProcess, lockFile(file));
      done = true;
      return held;
    } finally {
      if (!done) {
        inProcess.unlock();
      }
    }
  }

  @Override
  public @Nullable Held tryLock(Lock lock) throws IOException {
    Path file = root.resolve("locks").resolve(lock.fileName());
    ReentrantLock inProcess = LOCKS.computeIfAbsent(file, path -> new ReentrantLock());
    if (inProcess.isHeldByCurrentThread() || !inProcess.tryLock()) {
      return null;
    }
    FileChannel channel = null;
    boolean done = false;
    try {
      channel = open(file);
      done = channel.tryLock() != null;
      return done ? new HeldFile(inProcess, channel) : null;
    } finally {
      if (!done) {
        if (channel != null) {
          channel.close();
        }
        inProcess.unlock();
      }
    }
  }

  private static FileChannel open(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    DirectoryOwner.give(file);
    return channel;
  }

  /** Polls, because the kernel would report false deadlocks for a blocking lock. */
  static FileChannel lockFile(Path file) throws IOException {
    FileChannel channel = open(file);
    try {
      LockHolder holder = new LockHolder(file);
      int polls = 0;
      for (int millis = 1; channel.tryLock() == null; millis = Math.min(millis * 2, 50)) {
        Thread.sleep(millis);
        if (++polls % POLLS_PER_OBSERVATION == 0 && holder.hasAdvanced()) {
          Activity.advance(); // a remote client keeps waiting behind a long gc
        }
      }
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    } catch (InterruptedException e) {
      channel.close();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + file, e);
    }
  }

  private record HeldFile(ReentrantLock inProcess, FileChannel channel) implements Held {
    @Override
    public void close() throws IOException {
      try {
        channel.close();
      } finally {
        inProcess.unlock();
      }
    }
  }

  @Override
  public Session begin() throws IOException {
    Closeable host = HostLock.acquire(root);
    try {
      for (; ; ) {
        LocalSession session = LocalSession.tryBegin(root, host);
        if (session != null) {
          return session;
        }
      }
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    }
  }

  static void register(LocalSession session) {
    SESSIONS.put(session.file(), session);
  }

  static void unregister(LocalSession session) {
    SESSIONS.remove(session.file(), session);
  }

  @Override
  public Map<Long, Long> sweep() throws IOException {
    // A session starts before it creates files in tmp/, so listing in this order deletes no live
    // file
    List<Path> files = list(root.resolve("tmp"));
    List<Path> sessions = list(root.resolve("sessions"));
    Map<Long, Long> live = live(sessions);
    files.addAll(sessions);
    for (Path file : files) {
      Long id = sessionId(file);
      if (id != null && !live.containsKey(id) && !isHeld(file)) {
        Files.deleteIfExists(file);
      }
    }
    return live;
  }

  @Override
  public Map<Long, Long> live() throws IOException {
    return live(list(root.resolve("sessions")));
  }

  @Override
  public boolean hasDeadSessions() throws IOException {
    for (Path file : list(root.resolve("sessions"))) {
      // a session that has just ended is not dead: it deletes its file before it unlocks it
      if (sessionId(file) != null && readIfAlive(file) == null && Files.exists(file)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean hasEarlierRelease() throws IOException {
    for (Path file : list(root.resolve("sessions"))) {
      byte[] bytes = sessionId(file) == null ? null : readIfAlive(file);
      if (bytes != null && !SessionFile.keepsInventory(bytes)) {
        return true;
      }
    }
    return false;
  }

  private static Map<Long, Long> live(List<Path> sessions) throws IOException {
    Map<Long, Long> live = new HashMap<>();
    for (Path file : sessions) {
      Long id = sessionId(file);
      if (id != null) {
        byte[] bytes = readIfAlive(file);
        if (bytes != null) {
          live.put(id, SessionFile.epoch(bytes));
        }
      }
    }
    return live;
  }

  /** The content of a session's file; null if the session is dead. */
  private static byte @Nullable [] readIfAlive(Path file) throws IOException {
    LocalSession own = SESSIONS.get(file);
    if (own != null) {
      return SessionFile.encode(own.id(), own.epoch());
    }
    // the JVM allows its threads one attempt at a time to lock a file
    synchronized (file.getFileSystem()) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        // the session's own lock forbids a shared one too, which needs no permission to write
        try (FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
          if (lock != null) {
            return null;
          }
        }
        ByteBuffer bytes = ByteBuffer.allocate(SessionFile.LENGTH);
        int length = Math.max(0, channel.read(bytes, 0));
        return Arrays.copyOf(bytes.array(), length);
      } catch (NoSuchFileException e) {
        return null;
      }
    }
  }

  /** Whether a file in {@code tmp/} is a session that is about to begin. */
  private static boolean isHeld(Path file) throws IOException {
    if (!file.toString().endsWith(LocalSession.SUFFIX)) {
      return false;
    }
    if (LocalSession.isBeginning(file)) {
      return true;
    }
    synchronized (file.getFileSystem()) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
          FileLock lock = channel.tryLock()) {
        return lock == null;
      } catch (NoSuchFileException e) {
        return false;
      }
    }
  }

  private static @Nullable Long sessionId(Path file) {
    String name = String.valueOf(file.getFileName());
    if (name.length() < SESSION_NAME_LENGTH || INVENTORY_MARKER.equals("sessions/" + name)) {
      return null;
    }
    try {
      return HexFormat.fromHexDigitsToLong(name, 0, SESSION_NAME_LENGTH);
    } catch (NumberFormatException e) {
      return null;
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> entries = HousekeepingFiles.listOthers(directory)) {
      entries.forEach(files::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return files;
  }

  static IOException translate(Path file, IOException e) {
    return DirectoryBlobs.translate(String.valueOf(file.getFileName()), e);
  }

  /** The file of a running session, relative to the store. */
  public static String sessionFile(long id) {
    return "sessions/" + SessionFile.name(id);
  }
}
