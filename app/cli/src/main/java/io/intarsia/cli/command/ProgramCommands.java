package io.intarsia.cli.command;

import io.intarsia.command.Commands;
import io.intarsia.command.LibraryCommands;
import io.intarsia.command.WhereCommand;
import io.intarsia.library.reference.NearestName;
import java.util.List;

/**
 * All commands of the program, including variants that accept local paths and so must not run on a
 * server. Every command must also be listed in a {@link CommandGroup}.
 */
public final class ProgramCommands {
  public static final Commands ALL =
      new Commands()
          .with(LibraryCommands.ALL, "init")
          .with("checkin", CheckInDiskCommand::new)
          .with("refresh", RefreshCommand::new)
          .with("upstreams", UpstreamsCommand::new)
          .with(
              LibraryCommands.ALL,
              "checkout",
              "deploy",
              "cache",
              "list",
              "versions",
              "show",
              "digest",
              "ls",
              "cat",
              "extract")
          .with("mount", MountCommand::new)
          .with("umount", UmountCommand::new)
          .with(LibraryCommands.ALL, "compare", "similarity", "search", "packages", "sbom")
          .with("scan", ScanCommand::new)
          .with(LibraryCommands.ALL, "inventory")
          .with("run", RunCommand::new)
          .with("shell", ShellCommand::shell)
          .with("exec", ShellCommand::exec)
          .with("copy", CopyCommand::new)
          .with("start", StartCommand::new)
          .with("stop", StopCommand::new)
          .with("clone", CloneFileCommand::new)
          .with(LibraryCommands.ALL, "live")
          .with("commit", CommitFileCommand::new)
          .with("edit", EditCommand::new)
          .with("put", PutCommand::new)
          .with(LibraryCommands.ALL, "discard", "resize", "takeover")
          .with("backup", BackupCommand::new)
          .with("nightly", NightlyCommand::new)
          .with("nbd", NbdCommand::new)
          .with("test-boot", TestBootCommand::new)
          .with("restore", RestoreCommand::new)
          .with("serve", ServeCommand::new)
          .with("serve-ssh", ServeSshCommand::new)
          .with("notify", NotifyCommand::new)
          .with("node", NodeCommand::new)
          .with("nodes", NodesCommand::new)
          .with("push", TransferCommand::push)
          .with("pull", TransferCommand::pull)
          .with("mirror", MirrorCommand::new)
          .with(LibraryCommands.ALL, "login", "logout")
          .with("rebase", RebaseCommand::new)
          .withRemaining(LibraryCommands.ALL)
          .with("doctor", DoctorCommand::new)
          .with("where", WhereCommand::new)
          .with("completion", CompletionCommand::new)
          .with("help", HelpCommand::new);

  private ProgramCommands() {}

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
            ? NearestName.question(word, ALL.names())
            : "; use 'intarsia " + String.join("' or 'intarsia ", synonyms) + "' instead");
  }
}
