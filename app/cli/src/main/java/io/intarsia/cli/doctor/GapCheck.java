package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.take.BackupForecast;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.command.Intarsia;
import io.intarsia.command.lifecycle.RememberedRuns;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nightly.JobGaps;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Names the nightly jobs and the patch timer if their next run would exit with 5. */
record GapCheck(Intarsia program, NightlySettings defaultJob, Virsh virsh) {
  Finding run() throws IOException {
    List<String> found = new ArrayList<>();
    for (NightlySettings job : jobs()) {
      describe("the nightly job " + job.job(), () -> gapsOf(job), found);
    }

    describe("intarsia-patch.timer", this::gapsOfPatchTimer, found);
    return found.isEmpty()
        ? Finding.ok("no scheduled job is known to leave work out")
        : Finding.warning(
            String.join("; ", found), "correct the causes, or accept each as it says");
  }

  private static void describe(String job, IoSupplier<List<Gap>> gaps, List<String> found)
      throws InterruptedIOException {
    try {
      List<String> open =
          gaps.get().stream().filter(gap -> !gap.accepted()).map(Gap::text).toList();
      if (!open.isEmpty()) {
        found.add(job + " will exit with 5: " + String.join("; ", open));
      }
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      DebugLog.ignored("cannot predict a job", e); // other checks report libvirt and the store
    }
  }

  /** The default job, and the others that have run on this host. */
  private List<NightlySettings> jobs() throws IOException {
    Map<String, String> environment = program.streams().environment();
    List<NightlySettings> jobs = new ArrayList<>(List.of(defaultJob));
    for (String job : RememberedRuns.jobs(environment)) {
      List<Path> files = NightlySettings.files(job);
      if (!job.equals(defaultJob.job()) && Files.exists(files.getFirst())) {
        jobs.add(
            new NightlySettings(
                files.getFirst(), files.size() > 1 ? files.getLast() : null, environment));
      }
    }
    return jobs;
  }

  private List<Gap> gapsOf(NightlySettings job) throws IOException {
    String uri = job.general().connect();
    Virsh connection = uri == null ? virsh : new Virsh(uri);
    List<Gap> gaps = new ArrayList<>();
    for (Vm vm : job.included(Vm.all(connection))) {
      try {
        BackupForecast forecast = BackupForecast.of(connection, vm, job.of(vm).excludedDisks());
        gaps.addAll(
            new JobGaps(job, AcceptedGaps.NONE).of(vm, forecast.gaps(), forecast.hasDisks()));
      } catch (LibraryException e) {
        DebugLog.ignored(
            "cannot predict a backup", e); // it would fail, and must not hide the others
      }
    }
    return gaps;
  }

  private List<Gap> gapsOfPatchTimer() throws IOException {
    return JobProgram.patchCommand(JobProgram.ofPatchTimer(program)).recordedGaps();
  }
}
