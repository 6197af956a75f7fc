package io.intarsia.cli;

import io.intarsia.cli.command.disks.CloneFileCommand;
import io.intarsia.cli.command.disks.NbdCommand;
import io.intarsia.cli.command.disks.PutCommand;
import io.intarsia.cli.command.images.CheckInDiskCommand;
import io.intarsia.cli.command.images.RefreshCommand;
import io.intarsia.cli.command.images.UpstreamsCommand;
import io.intarsia.cli.command.inspect.MountCommand;
import io.intarsia.cli.command.inspect.ScanCommand;
import io.intarsia.cli.command.inspect.UmountCommand;
import io.intarsia.cli.command.modify.EditCommand;
import io.intarsia.cli.command.modify.PatchCommand;
import io.intarsia.cli.command.modify.RebaseCommand;
import io.intarsia.cli.command.offsite.MirrorCommand;
import io.intarsia.cli.command.offsite.TransferCommand;
import io.intarsia.cli.command.other.CompletionCommand;
import io.intarsia.cli.command.other.DoctorCommand;
import io.intarsia.cli.command.other.HelpCommand;
import io.intarsia.cli.command.servers.NodeCommand;
import io.intarsia.cli.command.servers.NodesCommand;
import io.intarsia.cli.command.servers.NotifyCommand;
import io.intarsia.cli.command.servers.ServeCommand;
import io.intarsia.cli.command.servers.ServeSshCommand;
import io.intarsia.cli.command.vmbackup.BackupCommand;
import io.intarsia.cli.command.vmbackup.NightlyCommand;
import io.intarsia.cli.command.vmbackup.RestoreCommand;
import io.intarsia.cli.command.vmbackup.TestBootCommand;
import io.intarsia.cli.command.vms.CommitFileCommand;
import io.intarsia.cli.command.vms.CopyCommand;
import io.intarsia.cli.command.vms.RunCommand;
import io.intarsia.cli.command.vms.ShellCommand;
import io.intarsia.cli.command.vms.StartCommand;
import io.intarsia.cli.command.vms.StopCommand;
import io.intarsia.command.Command;
import io.intarsia.command.Intarsia;
import io.intarsia.command.store.WhereCommand;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.Commands;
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
}
