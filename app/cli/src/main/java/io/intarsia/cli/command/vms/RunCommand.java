package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.GuestCommand;
import io.intarsia.boot.login.RunRequest;
import io.intarsia.boot.login.UserData;
import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.Launch.Forward;
import io.intarsia.boot.qemu.Shares;
import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.cli.command.AllowAddressOption;
import io.intarsia.cli.command.BackgroundCommand;
import io.intarsia.cli.command.VmCommand;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.edit.SshKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

public final class RunCommand extends VmCommand {
  private static final Pattern MOUNT = Pattern.compile("(.+):(/.*?)(?::(ro|rw))?");

  private final Argument<String> source =
      parameter(
          "NAME[@V]",
          RunCommand::source,
          "The version to clone and boot, or live/NAME to boot an existing live image, such as a kept clone.");
  private final Argument<List<String>> command =
      optionalParameters(
          "COMMAND...",
          "A command to run instead of a shell. If it is a single argument, the guest's shell interprets it.");
  private final Argument<Boolean> remove =
      flag("--rm", "Discard the clone afterwards. Required if the store is a server.");
  private final Argument<Boolean> detach =
      flag(
          OptionSpec.builder("-d", "--detach")
              .description(
                  "Leave the VM running in the background once it is ready, and print the name of its live image."
                      + " Use that name with 'shell', 'exec', 'copy', 'stop' and 'start'."));
  private final Argument<Long> disk =
      option(
          "--disk",
          "SIZE",
          Sizes::parseLong,
          "Enlarge the disk to SIZE, such as 20GiB, and grow the guest's root file system.");
  private final Argument<List<Share>> mounts =
      options(
          described(
                  "--mount",
                  "HOST:GUEST[:rw]",
                  "Mount the host's directory HOST on GUEST in the VM. It is read-only unless you append :rw. Repeatable.")
              .auxiliaryTypes(Share.class)
              .converters(RunCommand::share));
  private final Argument<List<Forward>> ports =
      options(
          described(
                  "--port",
                  "HOST_PORT:GUEST_PORT",
                  "Forward TCP connections from 127.0.0.1:HOST_PORT to GUEST_PORT in the VM. The server there must not listen only on its loopback address. Repeatable.")
              .auxiliaryTypes(Forward.class)
              .converters(RunCommand::forward));
  private final Argument<Boolean> network =
      flag(
          "--network",
          "Allow outbound connections, except to the host's loopback and link-local addresses. This is the default, unless the version is a VM backup.");
  private final Argument<Boolean> noNetwork =
      flag("--no-network", "Block outbound connections. --port still works.");
  private final Argument<List<AllowedAddress>> allowed =
      options(AllowAddressOption.spec("The guest reaches the host's 127.0.0.1 as 10.0.2.2."));
  private final Argument<Path> sshKey =
      fileOption(
          "--ssh-key",
          "Also accept the public keys in FILE for root logins. They are not written to the disk.");
  private final Argument<Path> userData = fileOption("--user-data", "Pass FILE to cloud-init.");
  private final Argument<Boolean> console =
      flag("--console", "Show the serial console instead of logging in.");
  private final Argument<Boolean> dryRun =
      flag("--dry-run", "Print the QEMU command instead of running it.");

  public RunCommand(Intarsia program) {
    super(
        program,
        "Boot a clone of a version and open a shell in it.",
        "Starts QEMU and logs in as root over SSH; no password is needed. For this, the image needs an SSH server,"
            + " plus either cloud-init or systemd (252 or later). If the image does not meet these requirements, you"
            + " get the serial console instead. Neither root nor libvirt is needed on the host.",
        "When the shell or command ends, the VM shuts down and 'run' returns the exit status of that shell or"
            + " command. The version itself is never changed. Unless you give --rm, the clone is kept as a live"
            + " image, which you can commit or discard. If the VM does not shut down in time, that clone may lack the"
            + " guest's last writes, and the exit status is 1.");
    withoutJson();
    synopsis("NAME[@V]|live/NAME [-- COMMAND...]");
    examples(
        "intarsia run debian",
        "intarsia run debian --rm -- 'uname -r'",
        "intarsia run web@3 --memory 4GiB --port 8080:80",
        "intarsia run debian --detach --disk 20GiB --mount .:/src",
        "intarsia run live/dev  # Boot a kept clone again, with new options");
  }

  private static String source(String text) {
    if (text.startsWith(RunningVmCommand.LIVE)) {
      RunningVmCommand.liveName(text);
    } else {
      Converters.image(text);
    }
    return text;
  }

  private static Share share(String text) {
    Matcher parts = MOUNT.matcher(text);
    if (!parts.matches() || parts.group(2).matches("/+|.*:.*")) {
      throw new TypeConversionException(
          "invalid --mount '"
              + text
              + "': expected a directory, an absolute path in the guest, and optionally rw, such as .:/src:rw");
    }
    return new Share(
        Path.of(parts.group(1)).toAbsolutePath(), parts.group(2), "rw".equals(parts.group(3)));
  }

  private static Forward forward(String text) {
    if (text.matches("[0-9]{1,5}:[0-9]{1,5}")) {
      int[] ends = Arrays.stream(text.split(":", -1)).mapToInt(Integer::parseInt).toArray();
      if (Arrays.stream(ends).allMatch(port -> port >= 1 && port <= 65535)) {
        return new Forward(ends[0], ends[1]);
      }
    }
    throw new TypeConversionException(
        "invalid --port '" + text + "': expected two ports, such as 8080:80");
  }

  /** The background process opens the store and reads the files, which may be pipes. */
  @Override
  public Integer call() throws IOException {
    if (detach.get() && !dryRun.get() && !BackgroundCommand.isThisProcess(program)) {
      check();
      return BackgroundCommand.start(program);
    }
    return super.call();
  }

  @Override
  protected void check() {
    program.refuseJson("run prints the guest's output");
    boolean hasCommand = !RunningVmCommand.commandWords(program, command.get()).isEmpty();
    refuseIf(network.get() && noNetwork.get(), "specify only one of: --network, --no-network");
    refuseIf(
        noNetwork.get() && !allowed.get().isEmpty(),
        "specify only one of: --allow-address, --no-network");
    refuseIf(console.get() && hasCommand, "--console cannot be used with a command");
    refuseIf(console.get() && detach.get(), "specify only one of: --console, --detach");
    refuseIf(console.get() && !mounts.get().isEmpty(), "--mount cannot be used with --console");
    refuseIf(
        detach.get() && hasCommand,
        "--detach cannot be used with a command; run it afterwards with 'intarsia exec'");
    refuseIf(remove.get() && live() != null, "--rm cannot be used with an existing live image");
    refuseIf(
        program.stores().server() != null && (!remove.get() || detach.get()),
        "with a server as the store, 'run' needs --rm and cannot use --detach; to keep a VM, copy the version to a local store with 'intarsia pull'");
    for (Share share : mounts.get()) {
      refuseIf(
          !Files.isDirectory(share.host()), "--mount: " + share.host() + " is not a directory");
    }
  }

  private @Nullable String live() {
    return source.get().startsWith(RunningVmCommand.LIVE)
        ? RunningVmCommand.liveName(source.get())
        : null;
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    return new VmLauncher(program, this::printLine).launch(library, request(library), dryRun.get());
  }

  private void printLine(String line) throws IOException {
    try (TextOutput text = text()) {
      text.line(line);
    }
  }

  private RunRequest request(LibraryServices library) throws IOException {
    String live = live();
    return new RunRequest(
        live == null ? ImageReference.parse(source.get()) : Clones.baseOf(library, live),
        live,
        vmOptions(),
        command.get().isEmpty() ? null : GuestCommand.of(command.get()),
        console.get(),
        (network.get() || noNetwork.get()) ? network.get() : null,
        allowed.get(),
        ports.get(),
        sshKey.isAbsent() ? List.of() : SshKeys.publicKeys(sshKey.get()),
        userData.isAbsent() ? null : readUserData(),
        null,
        disk.orNull(),
        Shares.inMountOrder(mounts.get()),
        detach.get(),
        timeout(),
        !remove.get());
  }

  private byte[] readUserData() throws IOException {
    byte[] data = UserData.read(userData.get());
    if (UserData.isIgnored(data)) {
      program.note(
          "cloud-init will ignore "
              + userData.get()
              + ": its first line must be a header, such as '#cloud-config' or '#!/bin/sh'");
    }
    return data;
  }
}
