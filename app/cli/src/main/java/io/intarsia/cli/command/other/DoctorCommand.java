package io.intarsia.cli.command.other;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.cli.doctor.Doctor;
import io.intarsia.cli.doctor.Finding;
import io.intarsia.cli.doctor.Scope;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

public final class DoctorCommand extends Subcommand {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(45);
  private static final String LINE = "%-8s %-9s %s";

  private final Argument<Boolean> test =
      flag(
          "--test",
          "Also back up a tiny throwaway VM twice into a temporary store, restore it and compare"
              + " the bytes.");
  private final Argument<String> connect =
      option(
          "--connect",
          "URI",
          "The libvirt connection. Default: $LIBVIRT_DEFAULT_URI, or else qemu:///system.");
  private final Argument<Path> scratch =
      directoryOption(
          "--scratch",
          "The scratch directory that your backups use. --test puts its files there. Default:"
              + " libvirt's directories.");
  private final Argument<Duration> timeout =
      option(
          "--timeout",
          "TIME",
          Durations::parseOrSeconds,
          "How long a check may take, such as 90s or 5m. A plain number counts seconds. The test"
              + " may take five times as long. Default: "
              + Durations.brief(DEFAULT_TIMEOUT)
              + ".");

  public DoctorCommand(Intarsia program) {
    super(
        program,
        "Check that this host works.",
        "Reports on the store, KVM, QEMU, firmware, shared directories, the VM that opens images,"
            + " libvirt, the security module and the services, with the next step for each problem."
            + " It changes nothing but caches, and touches none of your VMs. The output contains no"
            + " secrets; include it in bug reports.",
        "The exit status is 1 if a check has failed. Warnings, such as a missing optional feature,"
            + " do not affect it. A host that only runs VMs needs no libvirt, so a missing daemon"
            + " is a warning, unless you pass --test or --scratch, or the nightly job is enabled.");
    examples("intarsia doctor", "sudo intarsia doctor --test");
  }

  @Override
  public Integer call() throws IOException {
    Doctor doctor =
        new Doctor(
            program,
            connect.isAbsent() ? Virsh.forDefaultUri() : new Virsh(connect.get()),
            scratch.orNull(),
            timeout.orElse(DEFAULT_TIMEOUT));
    Map<String, Finding> findings = doctor.check(test.get() || !scratch.isAbsent());
    print(findings);
    if (test.get()) {
      Signals.extendGracePeriod();
      Finding result = doctor.test(findings, program::note);
      findings.put("test", result);
      print(Map.of("test", result));
    }
    boolean ok =
        findings.values().stream().noneMatch(each -> each.status() == Finding.Status.FAILED);
    printIfJson(
        () -> new DoctorJson(ok, findings.entrySet().stream().map(DoctorCheckJson::of).toList()));
    return ok ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  /** With {@code -q}, only problems are printed. */
  private void print(Map<String, Finding> findings) throws IOException {
    if (program.json()) {
      return;
    }
    for (Map.Entry<String, Finding> check : findings.entrySet()) {
      Finding finding = check.getValue();
      Finding.Status status = finding.status();
      try (TextOutput text =
          report(status == Finding.Status.OK || status == Finding.Status.SKIPPED)) {
        text.line(LINE.formatted(status.text(), check.getKey(), finding.summary()));
        if (finding.advice() != null) {
          text.line(LINE.formatted("", "", "-> " + finding.advice()));
        }
      }
    }
  }

  /// @param ok whether no check has failed
  private record DoctorJson(boolean ok, List<DoctorCheckJson> checks) {}

  /// @param name one of the [checks](../guides/hosts.md#checking-a-host), such as `libvirt`
  /// @param status `ok`, `warning`, `failed` or `skipped`
  /// @param affects what depends on the check: `all`, `backup` (also restore), `run` (also other
  ///   commands that start a VM, such as `test-boot` and `edit`) or `server`
  /// @param summary human-readable
  /// @param advice the next step
  record DoctorCheckJson(
      String name, String status, String affects, String summary, @Nullable String advice) {
    static DoctorCheckJson of(Map.Entry<String, Finding> check) {
      return new DoctorCheckJson(
          check.getKey(),
          check.getValue().status().text(),
          Scope.of(check.getKey()).text(),
          check.getValue().summary(),
          check.getValue().advice());
    }
  }
}
