package io.intarsia.cli.command;

import io.intarsia.command.Command;
import io.intarsia.command.CommandType;
import io.intarsia.command.Commands;
import io.intarsia.command.Intarsia;
import io.intarsia.command.WhereCommand;
import io.intarsia.library.reference.NearestName;
import java.util.List;
import java.util.Objects;

/**
 * All commands of the program, including variants that accept local paths and so must not run on a
 * server.
 */
public final class ProgramCommands {
  public static final Commands ALL = ProgramCommands::create;

  private ProgramCommands() {}

  private static Command create(CommandType type, Intarsia program) {
    return switch (type) {
      case CHECKIN -> new CheckInDiskCommand(program);
      case UPSTREAMS -> new UpstreamsCommand(program);
      case REFRESH -> new RefreshCommand(program);
      case MOUNT -> new MountCommand(program);
      case UMOUNT -> new UmountCommand(program);
      case SCAN -> new ScanCommand(program);
      case RUN -> new RunCommand(program);
      case SHELL -> ShellCommand.shell(program);
      case EXEC -> ShellCommand.exec(program);
      case COPY -> new CopyCommand(program);
      case STOP -> new StopCommand(program);
      case START -> new StartCommand(program);
      case COMMIT -> new CommitFileCommand(program);
      case CLONE -> new CloneFileCommand(program);
      case NBD -> new NbdCommand(program);
      case PUT -> new PutCommand(program);
      case EDIT -> new EditCommand(program);
      case PATCH -> new PatchCommand(program);
      case REBASE -> new RebaseCommand(program);
      case BACKUP -> new BackupCommand(program);
      case NIGHTLY -> new NightlyCommand(program);
      case TEST_BOOT -> new TestBootCommand(program);
      case RESTORE -> new RestoreCommand(program);
      case PUSH -> TransferCommand.push(program);
      case PULL -> TransferCommand.pull(program);
      case MIRROR -> new MirrorCommand(program);
      case SERVE -> new ServeCommand(program);
      case SERVE_SSH -> new ServeSshCommand(program);
      case NOTIFY -> new NotifyCommand(program);
      case NODE -> new NodeCommand(program);
      case NODES -> new NodesCommand(program);
      case WHERE -> new WhereCommand(program);
      case DOCTOR -> new DoctorCommand(program);
      case COMPLETION -> new CompletionCommand(program);
      case HELP -> new HelpCommand(program);
      default -> Objects.requireNonNull(type.create(program), type.word);
    };
  }

  /** Returns the error message for an unknown command, with a suggestion if there is one. */
  public static String unknown(String word) {
    List<String> synonyms = CommandSynonyms.commands(word);
    if (synonyms.isEmpty()
        && ProgramHelp.topics().stream().anyMatch(it -> it.term().equals(word))) {
      return "'" + word + "' is a topic, not a command; run 'intarsia help " + word + "'";
    }
    return "unknown command '"
        + word
        + "'"
        + (synonyms.isEmpty()
            ? NearestName.question(word, CommandType.words())
            : "; use 'intarsia " + String.join("' or 'intarsia ", synonyms) + "' instead");
  }
}
