package io.intarsia.server.page;

import io.intarsia.bytes.text.SizeText;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.Scheduler;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The view model of a job.
 *
 * @param took the time from its start to its end, or to now
 */
public record JobView(Job job, Duration took) {
  public static JobView of(Job job) {
    Instant start = job.started();
    Instant end = job.finished();
    return new JobView(
        job,
        start == null ? Duration.ZERO : Duration.between(start, end == null ? Instant.now() : end));
  }

  public PageUrl address() {
    return PageUrl.of("jobs", job.id());
  }

  /** What it does, such as {@code check-in of web}. */
  public String name() {
    String kind = job.kind().equals("checkin") ? "check-in" : job.kind();
    return job.object().isEmpty() ? kind : kind + " of " + job.object();
  }

  /** When it was requested, in UTC. */
  public String begun() {
    return Shown.time(job.created().toString());
  }

  /** The image that it works on, or null. */
  public @Nullable String image() {
    return job.object().isEmpty() || live() != null ? null : job.object().split("@", 2)[0];
  }

  /** The page of a version given as {@code NAME@V}. */
  public static PageUrl page(String version) {
    String[] parts = version.split("@", 2);
    return PageUrl.of("images", parts[0], parts[1]);
  }

  /** Who or what started it. */
  public String origin() {
    return Scheduler.isScheduled(job)
        ? "schedule"
        : job.owner() + (job.isFromCommandLine() ? " (command line)" : "");
  }

  /** The live image that it works on, or null. */
  public @Nullable String live() {
    return job.kind().equals("commit") ? job.object() : null;
  }

  /** The current step's progress, from 0 to 100; null if unknown. */
  public @Nullable Integer percent() {
    return !hasTotal() ? null : Math.clamp(100 * job.doneBytes() / job.totalBytes(), 0, 100);
  }

  /** The current step, such as {@code checking in: 1.2 GiB of 4.0 GiB}. */
  public String step() {
    String step = job.step();
    if (step == null || job.isFinished()) {
      return "";
    }
    String done = SizeText.of(job.doneBytes());
    return step + ": " + (hasTotal() ? done + " of " + SizeText.of(job.totalBytes()) : done);
  }

  /** An estimate that has been exceeded is not shown. */
  private boolean hasTotal() {
    return job.totalBytes() > 0 && job.doneBytes() <= job.totalBytes();
  }

  /** Such as {@code 3 min 12 s}. */
  public String time() {
    return Shown.duration(took);
  }
}
