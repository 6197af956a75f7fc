package io.intarsia.directory.background;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.directory.checkpoint.Checkpoints;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.Tree;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores files, takes checkpoints and frees space when these are due. */
public final class BackgroundWork implements Closeable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration UNEXPECTED_FAILURE_DELAY = Duration.ofSeconds(30);
  private static final Duration GRACE = Duration.ofSeconds(10);
  private static final long CHECKPOINT_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long CHECKPOINT_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(3);

  private final Checkpoints checkpoints;
  private final OpenFiles files;
  private final Reclaimer reclaimer;
  private final StorePolicy policy;
  private final Attempts attempts;
  private final Consumer<String> notes;
  private final List<Thread> threads = new ArrayList<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private long nextCheckpointNanos;
  private @Nullable Integer lastCheckpoint;

  /** Errors go to {@code notes}. */
  public BackgroundWork(
      Checkpoints checkpoints, Reclaimer reclaimer, StoreLimits limits, Consumer<String> notes) {
    this.checkpoints = checkpoints;
    this.files = checkpoints.files();
    this.reclaimer = reclaimer;
    this.policy = new StorePolicy(files, limits);
    this.attempts = new Attempts(files, notes);
    this.notes = notes;
    this.nextCheckpointNanos = files.pending().now() + CHECKPOINT_DELAY_NANOS;
  }

  /** Each task has a thread, so that a long one does not delay the others. */
  public void start() {
    start("store-files", this::storeDue);
    start("tidy", this::tidy);
    start("directory-gc", this::collect);
  }

  /** Does all that is due in the calling thread, instead of {@link #start}. */
  public void runOnce() throws IOException {
    tidy();
    storeDue();
    tidy();
    collect();
  }

  private void start(String name, IoAction task) {
    threads.add(Thread.ofPlatform().name(name).daemon().start(() -> repeat(task)));
  }

  private void repeat(IoAction task) {
    for (Duration delay = POLL_INTERVAL; pause(delay); ) {
      try {
        task.run();
        delay = POLL_INTERVAL;
      } catch (IOException | RuntimeException | Error e) {
        DebugLog.failed("background work of the live directory", e);
        if (closing.getCount() > 0) {
          notes.accept(
              "background work has failed: " + Objects.requireNonNullElse(e.getMessage(), e));
        }
        delay = UNEXPECTED_FAILURE_DELAY;
      }
    }
  }

  /** Returns false once the work is to end. */
  private boolean pause(Duration time) {
    try {
      return !closing.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return false;
    }
  }

  private void storeDue() throws IOException {
    NodeQueries nodes = new NodeQueries(files.names());
    for (Node node : nodes.large()) {
      attempts.run(node.id(), () -> notStored(List.of(node)), () -> storeIfDue(node));
    }
    for (StoredContent waiting : files.contents().withVersion(0)) {
      attempts.run(
          waiting.id(),
          () -> notStored(nodes.backedBy(waiting.id())),
          () -> checkpoints.storer().storeContent(waiting.id()));
    }
    checkpointIfDue();
  }

  /** An overlay waits until its content is stored, so that a failure is not repeated for it. */
  private void storeIfDue(Node node) throws IOException {
    long content = node.bytes().content();
    if (node.links() == 0 || (content != 0 && files.contents().content(content).version() == 0)) {
      return;
    }
    if (policy.isDue(node)) {
      if (content == 0) {
        checkpoints.storer().freeze(node.id());
      } else {
        checkpoints.storer().store(node.id());
      }
    }
  }

  private String notStored(List<Node> nodes) throws IOException {
    String path = nodes.isEmpty() ? "a file" : new Tree(files.names()).path(nodes.getFirst().id());
    return path + " has not been deduplicated";
  }

  private void checkpointIfDue() throws IOException {
    long now = files.pending().now();
    int number = new DirectoryRow(files.names()).checkpoint();
    if (lastCheckpoint != null && number != lastCheckpoint) { // whoever asked for it
      nextCheckpointNanos = now + CHECKPOINT_INTERVAL_NANOS;
    }
    lastCheckpoint = number;
    if (!files.names().isChanged()) {
      nextCheckpointNanos = now + Math.max(nextCheckpointNanos - now, CHECKPOINT_DELAY_NANOS);
    } else if (now - nextCheckpointNanos >= 0) {
      attempts.run("checkpoint", () -> "the checkpoint is out of date", checkpoints::takeOrFail);
    }
  }

  /** Closes unused files, saves sizes and times, and deletes unused host files. */
  public void tidy() throws IOException {
    attempts.run("close", () -> "cannot close a file", files::closeUnused);
    attempts.run("flush", () -> "cannot save the size of a file", files::flushAttributes);
    attempts.run("delete", () -> "cannot delete unused data", checkpoints.unusedFiles()::delete);
  }

  private void collect() throws IOException {
    attempts.run("gc", () -> "cannot free deleted data", reclaimer::collectIfDue);
  }

  /** Aborts running work, which resumes at the next mount. */
  @Override
  public void close() throws IOException {
    closing.countDown();
    checkpoints.cancellation().cancelAfter(Duration.ZERO);
    for (Thread thread : threads) {
      Waits.await("background work", () -> thread.join(GRACE));
    }
  }
}
