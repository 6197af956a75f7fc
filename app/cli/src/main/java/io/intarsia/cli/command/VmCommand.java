package io.intarsia.cli.command;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.boot.probe.BootTest;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.LibraryServices;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.TypeConversionException;

/** A command that boots a version in QEMU. */
public abstract class VmCommand extends LibraryCommand {
  private static final long MIN_MEMORY_BYTES = 16 << 20;

  private final Argument<Duration> timeout =
      option(
          "--timeout",
          "TIME",
          Durations::parseOrSeconds,
          "How long to wait for the guest to boot, and again to shut down, such as 90s or 5m. A plain number counts seconds. Default: 10m.");
  private final Argument<Long> memory =
      option("--memory", "SIZE", VmCommand::memory, "The VM's memory. Default: 2GiB.");
  private final Argument<Integer> cpus =
      option(
          "--cpus",
          "N",
          Converters.number(1, "a number of CPUs, at least 1"),
          "The number of virtual CPUs. Default: 2 with KVM, otherwise 1.");
  private final Argument<Firmware> firmware =
      option(
          "--firmware",
          "TYPE",
          VmCommand::firmware,
          "bios or uefi. Default: from the property hw_firmware_type, a backup's VM definition or the disk.");
  private final Argument<Boolean> noKvm =
      flag("--no-kvm", "Use emulation even if KVM is available.");

  protected VmCommand(Intarsia program, String... description) {
    super(program, description);
  }

  private static long memory(String text) {
    long bytes = Sizes.parseLong(text);
    if (bytes < MIN_MEMORY_BYTES) {
      throw new TypeConversionException(
          "--memory " + text + " is too small; add a unit, as in 4GiB");
    }
    return bytes;
  }

  public static Firmware firmware(String text) {
    return switch (text) {
      case "bios" -> Firmware.BIOS;
      case "uefi" -> Firmware.UEFI;
      default ->
          throw new TypeConversionException(
              "invalid --firmware '" + text + "': expected bios or uefi");
    };
  }

  protected final Duration timeout() {
    return timeout.orElse(BootTest.DEFAULT_TIMEOUT);
  }

  protected final VmOptions vmOptions() {
    return new VmOptions(
        memory.orElse(VmOptions.DEFAULT.memoryBytes()),
        cpus.orNull(),
        firmware.orNull(),
        !noKvm.get());
  }

  @Override
  protected final LibraryServices open() throws IOException {
    Signals.extendGracePeriod();
    return program.stores().withLocalClones(super.open());
  }
}
