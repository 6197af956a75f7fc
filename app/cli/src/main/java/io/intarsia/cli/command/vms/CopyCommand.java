package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.RunningVm;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.NameBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;

public final class CopyCommand extends RunningVmCommand {
  private static final Pattern IN_GUEST = Pattern.compile("(?s)(?:live/)?([^/:]+):(.*)");

  private final Argument<List<String>> paths =
      furtherParameters(
          "PATH...",
          "The sources, then the target. Write a path in the VM as LIVE:PATH; if it is relative, it starts in root's"
              + " home directory. As with scp, a source in the VM may contain wildcards. Put ./ before a local name that contains a colon.");
  private final Argument<Boolean> recursive =
      flag(OptionSpec.builder("-r", "--recursive").description("Copy directories."));

  public CopyCommand(Intarsia program) {
    super(
        program,
        "Copy files to or from a running VM.",
        "Copies with scp, to or from a VM that 'intarsia run' has started. Existing files are overwritten. To copy"
            + " files out of a stored version, use 'intarsia extract'.");
    synopsis("SOURCE... TARGET");
    examples("intarsia copy app.conf dev:/etc/", "intarsia copy -r dev:/var/log logs");
  }

  /** The VM that a path is in; null for a local path. */
  private static @Nullable String vmOf(String path) {
    Matcher matcher = IN_GUEST.matcher(path);
    return matcher.matches() ? matcher.group(1) : null;
  }

  private List<String> vms() {
    return paths.get().stream().map(CopyCommand::vmOf).filter(vm -> vm != null).distinct().toList();
  }

  @Override
  protected void check() {
    List<String> all = paths.get();
    refuseIf(all.size() < 2 || all.contains(""), "specify a source and a target");
    refuseIf(
        all.stream().anyMatch(NameBytes::hasEscapes),
        "a path is not valid UTF-8; copy its directory with -r instead");
    boolean inbound = vmOf(all.getLast()) != null;
    refuseIf(
        vms().size() != 1
            || all.subList(0, all.size() - 1).stream()
                .anyMatch(source -> (vmOf(source) != null) == inbound),
        "either the sources or the target must be in one VM, as in 'copy app.conf dev:/etc/'");
    refuseIf(
        vms().getFirst().contains("@"), "to copy files out of a version, use 'intarsia extract'");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<String> operands = paths.get().stream().map(CopyCommand::operand).toList();
    boolean copied =
        find(library, vms().getFirst()).copy(operands, recursive.get(), program.isQuiet());
    return copied ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  /** Local paths are joined as text, because a trailing slash matters. */
  private static String operand(String path) {
    if (vmOf(path) != null) {
      return RunningVm.inGuest(path.substring(path.indexOf(':') + 1));
    }
    return path.startsWith("/") ? path : Path.of("").toAbsolutePath() + "/" + path;
  }
}
