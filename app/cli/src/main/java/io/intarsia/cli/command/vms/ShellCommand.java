package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.ConsoleFile;
import io.intarsia.boot.login.GuestCommand;
import io.intarsia.boot.login.RunningVm;
import io.intarsia.boot.login.SshConfig;
import io.intarsia.boot.login.UserFiles;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.live.VmMarker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code shell} and {@code exec}. Only the former describes a VM, and the latter needs a command.
 */
public final class ShellCommand extends RunningVmCommand {
  private final Argument<String> vm = vmParameter();
  private final Argument<List<String>> words =
      optionalParameters(
          "COMMAND...",
          "The command to run. If it is a single argument, the guest's shell interprets it.");
  private final Argument<String> directory =
      option(
          valued(
              "-w",
              "--workdir",
              "PATH",
              "Start in this directory of the guest. Default: the user's home."));
  private final Argument<String> user =
      option(valued("-u", "--user", "ACCOUNT", "Run as this user of the guest. Default: root."));
  private final Argument<List<String>> variables =
      options(
          valued(
                  "-e",
                  "--env",
                  "VARIABLE[=VALUE]",
                  "Set an environment variable. Without a value, it gets the one that it has here. Repeatable.")
              .auxiliaryTypes(String.class));
  private final Argument<Boolean> tty =
      flag(
          OptionSpec.builder("-t", "--tty")
              .description("Allocate a terminal even if a stream is redirected."));
  private final Argument<Boolean> noTty =
      flag(OptionSpec.builder("-T", "--no-tty").description("Do not allocate a terminal."));

  /** Both are null for {@code exec}. */
  private final @Nullable Argument<Boolean> sshConfig;

  private final @Nullable Argument<Boolean> consoleLog;

  private ShellCommand(Intarsia program, boolean isShell, String summary) {
    super(
        program,
        summary,
        "Logs in to a VM that 'intarsia run' or 'intarsia start' has booted. If the guest is booting, this waits until"
            + " it is ready. The exit status is that of the shell or command, or 255 if the connection is lost. The VM"
            + " keeps running.",
        "A command gets a terminal if it is typed in one and none of its streams is redirected. Ctrl-C ends it in"
            + " either case.");
    sshConfig =
        isShell
            ? flag(
                "--ssh-config",
                "Print an entry for ~/.ssh/config instead, with which ssh, rsync, Ansible and editors reach the VM by"
                    + " its name. It stays valid when the VM is started again.")
            : null;
    consoleLog =
        isShell
            ? flag(
                "--console-log",
                "Print the serial console's output from the last detached boot instead, even if the VM has stopped.")
            : null;
  }

  private static OptionSpec.Builder valued(String letter, String name, String label, String help) {
    return described(name, label, help).names(letter, name);
  }

  public static ShellCommand shell(Intarsia program) {
    ShellCommand shell = new ShellCommand(program, true, "Open a shell in a running VM.");
    shell.synopsis("LIVE [-- COMMAND...]");
    shell.examples(
        "intarsia shell dev",
        "intarsia shell dev --ssh-config >>~/.ssh/config  # Then 'ssh dev' works",
        "intarsia shell dev --console-log");
    return shell;
  }

  public static ShellCommand exec(Intarsia program) {
    ShellCommand exec = new ShellCommand(program, false, "Run a command in a running VM.");
    exec.synopsis("LIVE -- COMMAND...");
    exec.examples(
        "intarsia exec dev -- uname -r",
        "intarsia exec dev -- 'cd /src && make'",
        "intarsia exec dev --workdir /src --user www-data --env CI=1 -- make check");
    return exec;
  }

  private static boolean isSet(@Nullable Argument<Boolean> flag) {
    return flag != null && flag.get();
  }

  @Override
  protected void check() {
    program.refuseJson("this command prints the guest's output");
    boolean hasCommand = !commandWords(program, words.get()).isEmpty();
    refuseIf(sshConfig == null && !hasCommand, "specify a command, as in 'exec dev -- uname -r'");
    refuseIf(tty.get() && noTty.get(), "specify only one of: --tty, --no-tty");
    boolean logsIn =
        hasCommand || !user.isAbsent() || !directory.isAbsent() || !variables.get().isEmpty();
    refuseIf(
        Stream.of(isSet(sshConfig), isSet(consoleLog), logsIn).filter(set -> set).count() > 1,
        "--ssh-config and --console-log cannot be used together, or with a command or its options");
    refuseIf(
        user.orElse("root").isEmpty() || directory.orElse("/").isEmpty(),
        "--user and --workdir need a value");
    refuseIf(
        NameBytes.hasEscapes(user.orElse("") + directory.orElse("") + variables.get()),
        "--user, --workdir and --env must be valid UTF-8");
    for (String variable : variables.get()) {
      refuseIf(
          !variable.matches("(?s)[A-Za-z_]\\w*(=.*)?"),
          "invalid --env '" + variable + "': expected a name and a value, such as CI=1");
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    if (isSet(sshConfig)) {
      printSshConfig(library, vm.get());
    } else if (isSet(consoleLog)) {
      printConsoleLog(library, vm.get());
    } else {
      Signals.extendGracePeriod(RunningVm.INTERRUPT_TIMEOUT.plusSeconds(5));
      Boolean terminal = (tty.get() || noTty.get()) ? tty.get() : null;
      return find(library, vm.get())
          .attach(
              new GuestCommand(
                  words.get(), directory.orNull(), user.orNull(), assignments(), terminal));
    }
    return ExitStatus.DONE;
  }

  /** A variable that has no value here is left alone. */
  private List<String> assignments() {
    List<String> assignments = new ArrayList<>();
    for (String variable : variables.get()) {
      String inherited = program.streams().environment().get(variable);
      if (variable.contains("=")) {
        assignments.add(variable);
      } else if (inherited != null) {
        assignments.add(variable + "=" + inherited);
      }
    }
    return assignments;
  }

  private void printSshConfig(LibraryServices library, String name) throws IOException {
    UserFiles files = userFiles(library, name);
    if (VmMarker.isRunning(library, name)) {
      find(library, name).publishSshConfig(files);
    } else {
      program.note("'%1$s' is not running; this works after 'intarsia start %1$s'".formatted(name));
    }
    try (TextOutput text = text()) {
      for (String line : SshConfig.entry(name, files)) {
        text.line(line);
      }
    }
  }

  private void printConsoleLog(LibraryServices library, String name) throws IOException {
    String log = ConsoleFile.read(userFiles(library, name));
    if (log == null) {
      throw new LibraryException(
          "'" + name + "' has no console log; 'start' and 'run --detach' keep one for their user");
    }
    String lines = log.isEmpty() || log.endsWith("\n") ? log : log + "\n";
    program.streams().out().write(lines.getBytes(StandardCharsets.UTF_8));
    program.streams().out().flush();
  }
}
