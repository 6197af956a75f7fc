package io.intarsia.server.job;

import io.intarsia.catalog.AccessRight;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.Entrance;
import io.intarsia.server.http.RefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a server: those under way, and the last ones that ended. Users see their own,
 * administrators all. Thread-safe.
 */
public final class Jobs implements AutoCloseable {
  private static final int MOST_OF_ONE_USER = 20;

  private final Entrance entrance;
  private final JobFiles files;
  private final Map<String, RunningJob> running = new LinkedHashMap<>();

  /**
   * @param entrance lets jobs work
   * @param files keep what became of them
   * @param log takes what the administrator should know
   */
  public Jobs(Entrance entrance, ServiceFiles files, Consumer<String> log) {
    this.entrance = entrance;
    this.files = new JobFiles(files, log);
  }

  /** The jobs that a user may see, the newest first. */
  public List<Job> list(Principal user) throws IOException {
    Map<String, Job> all = new LinkedHashMap<>();
    for (Job job : files.list()) {
      all.put(job.id(), job);
    }
    for (RunningJob job : running()) {
      all.put(job.id(), job.now());
    }
    List<Job> seen = new ArrayList<>();
    for (Job job : all.values()) {
      if (maySee(user, job)) {
        seen.add(job);
      }
    }
    seen.sort(Comparator.comparing(Job::id).reversed());
    return seen;
  }

  /**
   * One of them.
   *
   * @throws RefusedException if the user sees no such job
   */
  public Job find(Principal user, String id) throws IOException {
    return record(user, id).job();
  }

  /** The document that a job ended with; null if it has none, or not yet. */
  public @Nullable String result(Principal user, String id) throws IOException {
    return record(user, id).result();
  }

  /**
   * The log of a job.
   *
   * @param from the number of the first line that is asked for; the oldest of many may be gone
   */
  public List<JobLine> lines(Principal user, String id, long from) throws IOException {
    return record(user, id).lines().stream().filter(line -> line.number() >= from).toList();
  }

  /**
   * Begins a job. It goes on when the request that asked for it has ended.
   *
   * @param kind the command that it is, in letters
   * @param object what it works on; of each kind and object a user has one job under way at a time,
   *     and on the whole store there is one of all users
   * @param key names the wish, as a form does that may be sent twice: a job of the user that has it
   *     is returned, unless it failed. Null for none
   * @throws RefusedException if such a job is under way, or the user has too many
   */
  public Job start(Principal user, String kind, String object, @Nullable String key, JobWork work)
      throws IOException {
    Job known = key == null ? null : find(user, kind, object, key);
    if (known != null) {
      return known;
    }
    RunningJob job = new RunningJob(user, kind, object, key, work);
    synchronized (running) {
      requireRoom(user, job.now());
      running.put(job.id(), job);
    }
    files.write(job.record());
    job.start(entrance, this::end);
    return job.now();
  }

  /**
   * The job that a wish began.
   *
   * @return null if there is none, or it failed: then the same wish is a new try
   */
  public @Nullable Job find(Principal user, String kind, String object, String key)
      throws IOException {
    return list(user).stream()
        .filter(job -> key.equals(job.key()) && job.owner().equals(user.name()))
        .filter(job -> job.kind().equals(kind) && job.object().equals(object))
        .filter(job -> job.error() == null)
        .findFirst()
        .orElse(null);
  }

  private void requireRoom(Principal user, Job job) throws RefusedException {
    int own = 0;
    for (RunningJob other : running.values()) {
      Job now = other.now();
      boolean isOwn = now.owner().equals(user.name());
      // others' work on an image is no concern of the user, who may not know of it
      if ((isOwn || job.object().isEmpty())
          && now.kind().equals(job.kind())
          && now.object().equals(job.object())) {
        throw new RefusedException(
            new Failure(
                Failure.Kind.REFUSED,
                "'"
                    + (job.kind() + " " + job.object()).strip()
                    + "' is already running; wait until it finishes"));
      }
      own += isOwn ? 1 : 0;
    }
    if (own >= MOST_OF_ONE_USER) {
      throw new RefusedException(
          new Failure(
              Failure.Kind.BUSY,
              "you already have " + own + " active jobs: wait until one finishes"));
    }
  }

  /** What became of it is kept before it is no longer under way, so that it is always found. */
  private void end(JobRecord ended) {
    try {
      files.write(ended);
    } finally {
      synchronized (running) {
        running.remove(ended.job().id());
        running.notifyAll();
      }
    }
  }

  /** Ends a job soon, if it is under way. What it changed already may stay. */
  public void cancel(Principal user, String id) throws IOException {
    Job wanted = find(user, id);
    if (!new ImageRights(user).mayFollow(AccessRight.WRITE, wanted.owner(), wanted.object())) {
      throw new NotAllowedException("your token does not allow that: it is read-only");
    }
    for (RunningJob job : running()) {
      if (job.id().equals(id)) {
        job.cancel("cancelled by " + user.name());
      }
    }
  }

  private List<RunningJob> running() {
    synchronized (running) {
      return List.copyOf(running.values());
    }
  }

  private JobRecord record(Principal user, String id) throws IOException {
    for (RunningJob job : running()) {
      if (job.id().equals(id) && maySee(user, job.now())) {
        return job.record();
      }
    }
    JobRecord ended = files.read(id);
    if (ended == null || !maySee(user, ended.job())) {
      throw new RefusedException(
          new Failure(Failure.Kind.MISSING, "job '" + id + "' not found; it may have expired"));
    }
    return ended;
  }

  private static boolean maySee(Principal user, Job job) {
    return new ImageRights(user).mayFollow(AccessRight.READ, job.owner(), job.object());
  }

  /**
   * Waits for the jobs under way. Those that work on the whole store are cancelled, since they can
   * go on at any time and may last for days.
   */
  @Override
  public void close() {
    for (RunningJob job : running()) {
      if (job.now().object().isEmpty()) {
        job.cancel("the server was stopped");
      }
    }
    boolean interrupted = false;
    synchronized (running) {
      while (!running.isEmpty()) {
        try {
          running.wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
