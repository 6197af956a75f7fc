package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.PlanStoppedException;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.checkin.plan.ReuseFinder;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Builds a plan in background threads while the catalog and the store are opened. */
final class Planning implements AutoCloseable {
  private final List<ByteSource> disks;
  private final PlanOptions options;
  private final ReuseFinder reuseFinder;
  private Planner planner;
  private final ExecutorService threads = Threads.start("plan", 2);
  private final CompletableFuture<List<RegionPlan>> survey = new CompletableFuture<>();
  private final Future<ImagePlan> plan;
  private final Future<Long> dataBytes;

  Planning(List<ByteSource> disks, PlanOptions options) {
    this(disks, options, ReuseFinder.NONE, () -> DataBytes.of(disks));
  }

  /** Skips what {@code reuseFinder} finds; {@code dataBytes} counts the bytes to be read. */
  Planning(
      List<ByteSource> disks,
      PlanOptions options,
      ReuseFinder reuseFinder,
      Callable<Long> dataBytes) {
    this.disks = disks;
    this.options = options;
    this.reuseFinder = reuseFinder;
    Planner first = new Planner(disks, options);
    this.planner = first;
    this.plan = threads.submit(() -> surveyAndPlan(first));
    this.dataBytes = threads.submit(dataBytes);
  }

  private ImagePlan surveyAndPlan(Planner first) throws IOException {
    try {
      survey.complete(first.survey());
    } catch (IOException | RuntimeException | Error e) {
      survey.completeExceptionally(e);
      throw e;
    }
    return first.plan(reuseFinder);
  }

  /** Identifies the disks' partitions and file systems, without listing files. */
  List<RegionPlan> survey() throws IOException {
    return Threads.await(survey);
  }

  /** Which disks end too early. */
  Truncation truncation() throws IOException {
    List<RegionPlan> regions = survey();
    List<PartitionTable> tables = new ArrayList<>(planner.tables());
    for (int i = 0; !options.index() && i < disks.size(); i++) {
      tables.set(i, PartitionTables.read(disks.get(i)));
    }
    return new Truncation(disks, tables, regions);
  }

  /** Returns the plan. If planning was stopped, it is redone in this thread. */
  ImagePlan plan() throws IOException {
    try {
      return Threads.await(plan);
    } catch (PlanStoppedException e) {
      return planAll(); // discard the first planner's state
    }
  }

  /** Plans the whole disks again in this thread. */
  ImagePlan planAll() throws IOException {
    planner = new Planner(disks, options);
    planner.survey();
    return planner.plan();
  }

  /** Bytes of the disks that are not holes, or what else was to be counted. */
  long dataBytes() throws IOException {
    return Threads.await(dataBytes);
  }

  /** Stops planning, because the plan is unlikely to be needed. */
  void stop() {
    planner.stop();
  }

  /** Waits until no thread is reading the disks. */
  @Override
  public void close() {
    planner.stop();
    threads.close();
  }
}
