package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.take.SharedDisk;
import io.intarsia.backup.take.Vm;
import io.intarsia.command.Intarsia;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import io.intarsia.maintain.backend.vm.SmallVm;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks this host.
 *
 * @param scratch the directory for QEMU's scratch files; null for libvirt's directories
 * @param timeout for each check
 */
public record Doctor(Intarsia program, Virsh virsh, @Nullable Path scratch, Duration timeout) {
  /** The test may take this many times as long as a check. */
  private static final int TEST_TIMEOUTS = 5;

  private static final List<String> NEEDED_ONLY_BY_BACKUPS =
      List.of("scratch", "qemu-img", "libvirt");

  private static final List<String> OF_OPTIONAL_JOBS = List.of("feeds", "job", "gaps");

  private static final List<String> NEEDED_BY_TEST =
      List.of("temp", "scratch", "qemu-img", "libvirt");

  /**
   * Runs all checks at once, and returns their findings by name, in the order of the report.
   *
   * @param wantsBackups whether the user has asked about backups, so that libvirt is required
   */
  public Map<String, Finding> check(boolean wantsBackups) throws IOException {
    SpaceChecks space = space();
    Map<String, Callable<Finding>> checks = new LinkedHashMap<>();
    checks.put("program", SystemChecks::program);
    checks.put("system", SystemChecks::system);
    checks.put("store", new StoreCheck(program)::run);
    checks.put("cache", new ReadCacheCheck(program)::run);
    checks.put("sources", () -> new DownloadCheck(JobProgram.ofPatchTimer(program)).run());
    checks.put("feeds", () -> new FeedCheck(JobProgram.ofPatchTimer(program)).run());
    checks.put("temp", space::temporary);
    checks.put("scratch", space::scratch);
    checks.put("kvm", QemuChecks::kvm);
    checks.put("qemu", QemuChecks::emulator);
    checks.put("qemu-img", QemuChecks::imageTool);
    checks.put("firmware", QemuChecks::firmware);
    checks.put("shares", QemuChecks::shares);
    checks.put("backend", () -> QemuChecks.backend(SmallVm::requireInstalled));
    checks.put("libvirt", new LibvirtCheck(virsh, directories())::run);
    checks.put("security", SystemChecks::securityModule);
    checks.put("server", ServiceChecks::server);
    checks.put("nightly", ServiceChecks::nightly);
    checks.put("job", () -> new JobCheck(program, job()).run());

    checks.put("gaps", () -> new GapCheck(program, job(), virsh).run());
    Map<String, Probe> probes = new LinkedHashMap<>();
    checks.forEach((name, check) -> probes.put(name, new Probe(check, timeout)));
    try {
      Map<String, Finding> findings = new LinkedHashMap<>();
      for (Map.Entry<String, Probe> probe : probes.entrySet()) {
        findings.put(probe.getKey(), Scope.of(probe.getKey()).explain(probe.getValue().await()));
      }
      OF_OPTIONAL_JOBS.forEach(
          name -> findings.computeIfPresent(name, (_, finding) -> finding.atMostWarning()));
      warnOfSharedDisk(findings);
      warnOfDroppedEncryption(findings);
      if (!wantsBackups && isNotSetUpForBackups(findings, probes)) {
        NEEDED_ONLY_BY_BACKUPS.forEach(
            name -> findings.computeIfPresent(name, (_, finding) -> finding.atMostWarning()));
      }
      return findings;
    } finally {
      probes.values().forEach(Probe::stop);
    }
  }

  private void warnOfSharedDisk(Map<String, Finding> findings) throws IOException {
    Finding store = Objects.requireNonNull(findings.get("store"));
    Finding.Status libvirt = Objects.requireNonNull(findings.get("libvirt")).status();
    if (store.status() != Finding.Status.OK
        || libvirt == Finding.Status.FAILED
        || program.stores().server() != null) {
      return;
    }
    Path directory = program.stores().storeDirectory();
    warnOfStore(
        findings,
        SharedDisk.REMEDY,
        () ->
            Files.isDirectory(directory)
                ? SharedDisk.warning(virsh, directory, Vm.all(virsh))
                : null);
  }

  private void warnOfDroppedEncryption(Map<String, Finding> findings) throws IOException {
    Finding store = Objects.requireNonNull(findings.get("store"));
    if (store.status() == Finding.Status.FAILED) {
      return;
    }
    boolean hasLibvirt =
        Objects.requireNonNull(findings.get("libvirt")).status() != Finding.Status.FAILED;
    warnOfStore(
        findings,
        DecryptedCopies.REMEDY,
        () -> new EncryptionCheck(program, job()).problem(hasLibvirt ? virsh : null));
  }

  private NightlySettings job() throws IOException {
    return new NightlySettings(
            Path.of(NightlyRun.DEFAULT_JOB),
            NightlySettings.VARIABLES,
            program.streams().environment())
        .withHostStore(program.stores().hostStore());
  }

  /** Adds the problem, if there is one, to the store's finding. A failed search adds nothing. */
  private void warnOfStore(
      Map<String, Finding> findings, String remedy, Callable<@Nullable String> search)
      throws IOException {
    Finding store = Objects.requireNonNull(findings.get("store"));
    Probe probe =
        new Probe(
            () -> {
              String problem = search.call();
              String advice = store.advice() == null ? remedy : store.advice() + "; " + remedy;
              return problem == null
                  ? store
                  : Finding.warning(store.summary() + "; " + problem, advice);
            },
            timeout);
    try {
      Finding found = probe.await();
      findings.put("store", found.status() == Finding.Status.WARNING ? found : store);
    } finally {
      probe.stop();
    }
  }

  /** A daemon that hangs is a fault on any host, and so is a missing one under a nightly job. */
  private boolean isNotSetUpForBackups(Map<String, Finding> findings, Map<String, Probe> probes) {
    return LibvirtCheck.isLocal(virsh)
        && Objects.requireNonNull(probes.get("libvirt")).hasAnswered()
        && Objects.requireNonNull(findings.get("libvirt")).status() == Finding.Status.FAILED
        && Objects.requireNonNull(findings.get("nightly")).status() == Finding.Status.SKIPPED;
  }

  /**
   * Backs up and restores a throwaway VM, unless the checks have found that this cannot work.
   *
   * @param warnings receives what could not be cleaned up
   */
  public Finding test(Map<String, Finding> checks, Consumer<String> warnings) throws IOException {
    for (Map.Entry<String, Finding> check : checks.entrySet()) {
      if (NEEDED_BY_TEST.contains(check.getKey())
          && check.getValue().status() == Finding.Status.FAILED) {
        return Finding.skipped("the " + check.getKey() + " check has failed");
      }
    }
    if (!HostProgram.exists("virsh")) {
      return Finding.failed("the test needs libvirt", HostPackage.VIRSH.advice());
    } else if (!LibvirtCheck.isLocal(virsh)) {
      return Finding.failed("the test needs a local QEMU", "use --connect qemu:///system");
    }
    ThrowawayVm vm = new ThrowawayVm(virsh, directories(), space().forTest());
    BackupTrial trial = new BackupTrial(vm, virsh, directories());
    Probe probe = new Probe(trial::run, timeout.multipliedBy(TEST_TIMEOUTS));
    try {
      return probe.await();
    } finally {
      probe.stop();
      if (!vm.remove(timeout)) {
        warnings.accept("could not confirm the removal of the VM " + vm.identity().name());
      }
    }
  }

  private Directories directories() {
    return new Directories(virsh.uri(), program.streams().environment());
  }

  private SpaceChecks space() {
    return new SpaceChecks(directories(), scratch);
  }
}
