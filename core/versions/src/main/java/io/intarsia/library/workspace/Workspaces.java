package io.intarsia.library.workspace;

import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lends a separate workspace to each library call, so that calls share no state. A few are kept
 * open for reuse. Thread-safe.
 */
public final class Workspaces implements AutoCloseable {
  /** Each may hold 64 MiB of frames. */
  private static final int MAX_IDLE = 2;

  /** An idle session ends after this time, even if gc is not waiting for it. */
  private static final long MAX_IDLE_MILLIS = 60_000;

  private final Workspace template;

  /** Most recently used first. */
  private final Deque<Workspace> idle = new ArrayDeque<>();

  /** The damage encountered by workspaces that have since been closed. */
  private final Set<String> damages = new LinkedHashSet<>();

  /** Incremented to invalidate all workspaces; those in use are closed after their calls. */
  private int generation;

  /** The thread that will close the idle workspaces, or null. */
  private @Nullable Thread idleCloser;

  /**
   * @param first the workspace for the first call; others share its store, keys and permissions
   */
  public Workspaces(Workspace first) {
    this.template = new Workspace(first);
    idle.add(first);
  }

  /** Work of one call. */
  @FunctionalInterface
  public interface Call<T> {
    T run(Workspace workspace) throws IOException;
  }

  /** Work of one call that returns nothing. */
  @FunctionalInterface
  public interface Action {
    void run(Workspace workspace) throws IOException;
  }

  /** A workspace on the same store, with the same keys, for a user with different permissions. */
  public Workspace forUser(ImagePermissions permissions) {
    return new Workspace(template, permissions);
  }

  /** The permissions of the user for whom the library acts. */
  public ImagePermissions permissions() {
    return template.permissions();
  }

  public ReportCache reports() {
    return template.reports();
  }

  /** The location of the store. */
  public StoreBackend location() {
    return template.location();
  }

  /** Follows a key rotation; throws if that needs a key which this process cannot obtain. */
  public int checkKey() throws IOException {
    return template.checkKey();
  }

  /** Runs a call, possibly concurrently with others. */
  public <T> T call(Call<T> call) throws IOException {
    int borrowed = generation();
    Workspace workspace = acquire();
    try {
      return call.run(workspace);
    } finally {
      release(workspace, borrowed);
    }
  }

  /** Runs a call that returns nothing. */
  public void run(Action action) throws IOException {
    call(workspace -> {
      action.run(workspace);
      return true;
    });
  }

  private synchronized Workspace acquire() {
    Workspace borrowed = idle.poll();
    if (borrowed == null) {
      return new Workspace(template);
    }
    borrowed.beginCall();
    return borrowed;
  }

  /**
   * Runs a call that invalidates open workspaces or that their sessions would block. Idle
   * workspaces are closed first; those of concurrent calls are closed when the calls finish.
   */
  public <T> T callAlone(Call<T> call) throws IOException {
    Workspace workspace = acquire();
    try {
      close();
      forgetDamages();
      return call.run(workspace);
    } finally {
      try {
        close(); // those that were opened meanwhile
      } finally {
        release(workspace, generation());
      }
    }
  }

  /** The variant for a call that returns nothing. */
  public void runAlone(Action action) throws IOException {
    callAlone(workspace -> {
      action.run(workspace);
      return true;
    });
  }

  private synchronized int generation() {
    return generation;
  }

  private void release(Workspace workspace, int borrowed) throws IOException {
    workspace.endCall();
    synchronized (this) {
      if (borrowed == generation && idle.size() < MAX_IDLE) {
        idle.push(workspace);
        closeIdleLater(workspace);
        return;
      }
      damages.addAll(messages(workspace));
    }
    workspace.close();
  }

  private void closeIdleLater(Workspace workspace) {
    if (idleCloser == null && workspace.session().isOpen()) {
      idleCloser = Threads.ahead("close-idle", this::closeIdle);
    }
  }

  /** Sessions of workspaces in use end with their calls. */
  private void closeIdle() {
    try {
      long pollMillis = GcSignal.SECOND.toMillis();
      for (long idleMillis = 0;
          idleMillis < MAX_IDLE_MILLIS && !isGcWaiting();
          idleMillis += pollMillis) {
        Thread.sleep(pollMillis);
      }
      synchronized (this) {
        if (!Thread.currentThread().equals(idleCloser)) {
          return;
        }
        idleCloser = null;
      }
      close();
    } catch (IOException | InterruptedException e) {
      return; // even if ending a session fails, its closed file no longer blocks gc
    }
  }

  private synchronized boolean isGcWaiting() throws IOException {
    for (Workspace workspace : idle) {
      if (workspace.session().isGcWaiting()) {
        return true;
      }
    }
    return false;
  }

  /** The damage that calls encountered and worked around in files other than packs. */
  public synchronized List<String> damages() {
    Set<String> all = new LinkedHashSet<>(damages);
    idle.forEach(workspace -> all.addAll(messages(workspace)));
    return List.copyOf(all);
  }

  private synchronized void forgetDamages() {
    damages.clear();
  }

  private static List<String> messages(Workspace workspace) {
    return workspace.damages().stream().map(damage -> String.valueOf(damage.getMessage())).toList();
  }

  private synchronized List<Workspace> retire() {
    generation++;
    Thread waiting = idleCloser;
    if (waiting != null) {
      idleCloser = null;
      waiting.interrupt(); // a server opens and closes a library for each request
    }
    List<Workspace> retired = new ArrayList<>(idle);
    idle.forEach(workspace -> damages.addAll(messages(workspace)));
    idle.clear();
    return retired;
  }

  private static void closeAll(List<Workspace> workspaces) throws IOException {
    IOException problem = null;
    for (Workspace workspace : workspaces) {
      try {
        workspace.close();
      } catch (IOException e) {
        problem = e;
      }
    }
    if (problem != null) {
      throw problem;
    }
  }

  /** Closes the workspaces that are idle, and those in use after their calls. */
  @Override
  public void close() throws IOException {
    closeAll(retire());
  }
}
