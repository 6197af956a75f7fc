package io.intarsia.command.table;

import static io.intarsia.command.StoreSupport.ANY_STORE;
import static io.intarsia.command.StoreSupport.DIRECT_ONLY;
import static io.intarsia.command.StoreSupport.NO_MIRROR;
import static io.intarsia.command.StoreSupport.NO_SERVER;
import static io.intarsia.command.table.CommandGroup.DISKS;
import static io.intarsia.command.table.CommandGroup.IMAGES;
import static io.intarsia.command.table.CommandGroup.INSPECT;
import static io.intarsia.command.table.CommandGroup.MODIFY;
import static io.intarsia.command.table.CommandGroup.OFF_SITE;
import static io.intarsia.command.table.CommandGroup.ORGANIZE;
import static io.intarsia.command.table.CommandGroup.OTHER;
import static io.intarsia.command.table.CommandGroup.SERVERS;
import static io.intarsia.command.table.CommandGroup.STORE;
import static io.intarsia.command.table.CommandGroup.VMS;
import static io.intarsia.command.table.CommandGroup.VM_BACKUP;
import static io.intarsia.command.table.JvmProfile.DISK_SERVER;
import static io.intarsia.command.table.JvmProfile.EDITOR;
import static io.intarsia.command.table.JvmProfile.IMPORT;
import static io.intarsia.command.table.JvmProfile.PATCHER;
import static io.intarsia.command.table.JvmProfile.SNAPSHOT;
import static io.intarsia.command.table.JvmProfile.STANDARD;
import static io.intarsia.command.table.JvmProfile.SUPERVISOR;
import static io.intarsia.command.table.JvmProfile.TRANSFER;
import static io.intarsia.command.table.JvmProfile.VM_SERVER;
import static io.intarsia.command.table.JvmProfile.WEB_SERVER;

import io.intarsia.command.Command;
import io.intarsia.command.Intarsia;
import io.intarsia.command.StoreSupport;
import io.intarsia.command.disks.CacheCommand;
import io.intarsia.command.disks.CloneCommand;
import io.intarsia.command.disks.DeployCommand;
import io.intarsia.command.disks.ResizeCommand;
import io.intarsia.command.images.CheckInCommand;
import io.intarsia.command.images.CheckOutCommand;
import io.intarsia.command.images.DigestCommand;
import io.intarsia.command.images.ListCommand;
import io.intarsia.command.images.RemoveCommand;
import io.intarsia.command.images.ShowCommand;
import io.intarsia.command.images.UndeleteCommand;
import io.intarsia.command.images.VersionsCommand;
import io.intarsia.command.inspect.CatCommand;
import io.intarsia.command.inspect.CompareCommand;
import io.intarsia.command.inspect.ExtractCommand;
import io.intarsia.command.inspect.InventoryCommand;
import io.intarsia.command.inspect.LsCommand;
import io.intarsia.command.inspect.PackagesCommand;
import io.intarsia.command.inspect.SbomCommand;
import io.intarsia.command.inspect.SearchCommand;
import io.intarsia.command.inspect.SimilarityCommand;
import io.intarsia.command.modify.OutdatedCommand;
import io.intarsia.command.modify.ProvenanceCommand;
import io.intarsia.command.offsite.ExpireCommand;
import io.intarsia.command.organize.DefaultCommand;
import io.intarsia.command.organize.DescribeCommand;
import io.intarsia.command.organize.LabelCommand;
import io.intarsia.command.organize.LockCommand;
import io.intarsia.command.organize.LogCommand;
import io.intarsia.command.organize.ProtectCommand;
import io.intarsia.command.organize.RenameCommand;
import io.intarsia.command.organize.UnlockCommand;
import io.intarsia.command.other.DemoCommand;
import io.intarsia.command.other.PictureCommand;
import io.intarsia.command.servers.AccessCommand;
import io.intarsia.command.servers.LoginCommand;
import io.intarsia.command.servers.LogoutCommand;
import io.intarsia.command.servers.PublishCommand;
import io.intarsia.command.servers.TakeOverCommand;
import io.intarsia.command.servers.TokenCommand;
import io.intarsia.command.servers.UnpublishCommand;
import io.intarsia.command.servers.UserCommand;
import io.intarsia.command.store.ConfigCommand;
import io.intarsia.command.store.GcCommand;
import io.intarsia.command.store.HealCommand;
import io.intarsia.command.store.InitCommand;
import io.intarsia.command.store.KeyCommand;
import io.intarsia.command.store.OptimizeCommand;
import io.intarsia.command.store.RebuildCommand;
import io.intarsia.command.store.ReindexCommand;
import io.intarsia.command.store.RepairCommand;
import io.intarsia.command.store.StatsCommand;
import io.intarsia.command.store.VerifyCommand;
import io.intarsia.command.vmbackup.BackupsCommand;
import io.intarsia.command.vms.CommitCommand;
import io.intarsia.command.vms.DiscardCommand;
import io.intarsia.command.vms.LiveCommand;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares every command, in the order of the help. Those with a factory need only a library, so
 * the server can run them too. {@code ProgramCommands} creates the others. The factories are
 * lambdas, because a method reference resolves its class even if the command never runs.
 */
@SuppressWarnings("ImmutableEnumChecker") // the factories have no state
public enum CommandType {
  CHECKIN(IMAGES, NO_MIRROR.writing(), IMPORT, it -> new CheckInCommand(it), Cost.MAY_BE_JOB),
  UPSTREAMS(IMAGES, ANY_STORE, STANDARD),
  REFRESH(IMAGES, NO_MIRROR.writing(), STANDARD),
  CHECKOUT(IMAGES, ANY_STORE, STANDARD, it -> new CheckOutCommand(it)),
  LIST(IMAGES, ANY_STORE, STANDARD, it -> new ListCommand(it)),
  VERSIONS(IMAGES, ANY_STORE, STANDARD, it -> new VersionsCommand(it)),
  SHOW(IMAGES, ANY_STORE, STANDARD, it -> new ShowCommand(it)),
  DIGEST(IMAGES, ANY_STORE, STANDARD, it -> new DigestCommand(it), Cost.MAY_BE_JOB),
  REMOVE(IMAGES, NO_MIRROR.writing(), STANDARD, it -> new RemoveCommand(it)),
  UNDELETE(IMAGES, NO_MIRROR.writing(), STANDARD, it -> new UndeleteCommand(it)),

  LS(INSPECT, ANY_STORE, STANDARD, it -> new LsCommand(it)),
  CAT(INSPECT, ANY_STORE, STANDARD, it -> new CatCommand(it)),
  EXTRACT(INSPECT, ANY_STORE, STANDARD, it -> new ExtractCommand(it), Cost.EXPENSIVE),
  MOUNT(INSPECT, NO_SERVER.writingWith("--live"), DISK_SERVER),
  UMOUNT(INSPECT, ANY_STORE, STANDARD),
  SEARCH(INSPECT, ANY_STORE, STANDARD, it -> new SearchCommand(it)),
  COMPARE(INSPECT, ANY_STORE, STANDARD, it -> new CompareCommand(it)),
  SIMILARITY(INSPECT, ANY_STORE, STANDARD, it -> new SimilarityCommand(it), Cost.MAY_BE_JOB),
  PACKAGES(INSPECT, ANY_STORE, STANDARD, it -> new PackagesCommand(it)),
  SCAN(INSPECT, ANY_STORE, STANDARD),
  SBOM(INSPECT, ANY_STORE, STANDARD, it -> new SbomCommand(it), Cost.EXPENSIVE),
  INVENTORY(INSPECT, ANY_STORE, STANDARD, it -> new InventoryCommand(it)),

  RUN(VMS, ANY_STORE.writing(), VM_SERVER),
  SHELL(VMS, NO_SERVER, STANDARD),
  EXEC(VMS, NO_SERVER, STANDARD),
  COPY(VMS, NO_SERVER, STANDARD),
  STOP(VMS, NO_SERVER, STANDARD),
  START(VMS, NO_SERVER.writing(), VM_SERVER),
  LIVE(VMS, ANY_STORE, STANDARD, it -> new LiveCommand(it)),
  COMMIT(VMS, NO_MIRROR.writing(), IMPORT, it -> new CommitCommand(it), Cost.MAY_BE_JOB),
  DISCARD(VMS, ANY_STORE.writing(), STANDARD, it -> new DiscardCommand(it)),

  CLONE(DISKS, ANY_STORE.writing(), STANDARD, it -> new CloneCommand(it)),
  NBD(DISKS, NO_SERVER.writingWith("--commit-on-close"), VM_SERVER),
  RESIZE(DISKS, ANY_STORE, STANDARD, it -> new ResizeCommand(it)),
  PUT(DISKS, DIRECT_ONLY.writing(), STANDARD),
  DEPLOY(DISKS, ANY_STORE, STANDARD, it -> new DeployCommand(it)),
  CACHE(DISKS, NO_MIRROR, STANDARD, it -> new CacheCommand(it)),

  EDIT(MODIFY, NO_MIRROR.writing(), EDITOR),
  PATCH(MODIFY, NO_MIRROR.writing(), PATCHER),
  REBASE(MODIFY, NO_MIRROR.writing(), STANDARD),
  OUTDATED(MODIFY, ANY_STORE, STANDARD, it -> new OutdatedCommand(it)),
  PROVENANCE(MODIFY, ANY_STORE, STANDARD, it -> new ProvenanceCommand(it)),

  BACKUP(VM_BACKUP, NO_MIRROR.writing(), SNAPSHOT),
  NIGHTLY(VM_BACKUP, NO_MIRROR, SUPERVISOR),
  BACKUPS(VM_BACKUP, ANY_STORE.writingWith("--forget"), STANDARD, it -> new BackupsCommand(it)),
  TEST_BOOT(VM_BACKUP, ANY_STORE.writing(), DISK_SERVER),
  RESTORE(VM_BACKUP, ANY_STORE.writing(), STANDARD),

  DEFAULT(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> new DefaultCommand(it)),
  RENAME(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> new RenameCommand(it)),
  DESCRIBE(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> new DescribeCommand(it)),
  LABEL(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> new LabelCommand(it)),
  PROTECT(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> ProtectCommand.protect(it)),
  UNPROTECT(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> ProtectCommand.unprotect(it)),
  LOCK(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> new LockCommand(it)),
  UNLOCK(ORGANIZE, NO_MIRROR.writing(), STANDARD, it -> new UnlockCommand(it)),
  LOG(ORGANIZE, ANY_STORE, STANDARD, it -> new LogCommand(it)),

  PUSH(OFF_SITE, ANY_STORE.writingWith("--backups"), TRANSFER),
  PULL(OFF_SITE, NO_MIRROR.writing(), TRANSFER),
  MIRROR(OFF_SITE, DIRECT_ONLY, STANDARD),
  EXPIRE(OFF_SITE, NO_MIRROR.writing(), STANDARD, it -> new ExpireCommand(it)),

  SERVE(SERVERS, DIRECT_ONLY, WEB_SERVER),
  SERVE_SSH(SERVERS, DIRECT_ONLY, STANDARD),
  LOGIN(SERVERS, ANY_STORE, STANDARD, it -> new LoginCommand(it)),
  LOGOUT(SERVERS, ANY_STORE, STANDARD, it -> new LogoutCommand(it)),
  USER(SERVERS, NO_MIRROR.writing(), STANDARD, it -> new UserCommand(it)),
  TOKEN(SERVERS, NO_MIRROR.writing(), STANDARD, it -> new TokenCommand(it)),
  ACCESS(SERVERS, NO_MIRROR.writing(), STANDARD, it -> new AccessCommand(it)),
  PUBLISH(SERVERS, NO_MIRROR.writing(), STANDARD, it -> new PublishCommand(it)),
  UNPUBLISH(SERVERS, NO_MIRROR.writing(), STANDARD, it -> new UnpublishCommand(it)),
  NOTIFY(SERVERS, DIRECT_ONLY, STANDARD),
  NODE(SERVERS, DIRECT_ONLY, VM_SERVER),
  NODES(SERVERS, DIRECT_ONLY, STANDARD),
  TAKEOVER(SERVERS, NO_MIRROR, STANDARD, it -> new TakeOverCommand(it)),

  INIT(STORE, DIRECT_ONLY.writing(), STANDARD, it -> new InitCommand(it)),
  WHERE(STORE, ANY_STORE, STANDARD),
  CONFIG(STORE, ANY_STORE, STANDARD, it -> new ConfigCommand(it)),
  KEY(STORE, DIRECT_ONLY, STANDARD, it -> new KeyCommand(it)),
  STATS(STORE, ANY_STORE, STANDARD, it -> new StatsCommand(it)),
  GC(STORE, NO_MIRROR.writing(), STANDARD, it -> new GcCommand(it), Cost.MAINTENANCE),
  OPTIMIZE(STORE, NO_MIRROR.writing(), STANDARD, it -> new OptimizeCommand(it), Cost.MAINTENANCE),
  VERIFY(STORE, ANY_STORE, STANDARD, it -> new VerifyCommand(it), Cost.MAINTENANCE),
  REPAIR(STORE, DIRECT_ONLY.writing(), STANDARD, it -> new RepairCommand(it)),
  HEAL(STORE, DIRECT_ONLY.writing(), STANDARD, it -> new HealCommand(it)),
  REBUILD(STORE, DIRECT_ONLY.writing(), STANDARD, it -> new RebuildCommand(it)),
  REINDEX(STORE, NO_MIRROR.writing(), STANDARD, it -> new ReindexCommand(it), Cost.MAY_BE_JOB),

  DOCTOR(OTHER, ANY_STORE, STANDARD),
  DEMO(OTHER, ANY_STORE, STANDARD, it -> new DemoCommand(it)),
  PICTURE(OTHER, ANY_STORE, STANDARD, it -> new PictureCommand(it)),
  COMPLETION(OTHER, NO_MIRROR, STANDARD), // Tab must not wait for a mirror
  HELP(OTHER, ANY_STORE, STANDARD);

  /** The commands that the overview shows, in its order. */
  public static final List<CommandType> EVERYDAY =
      List.of(
          CHECKIN, CHECKOUT, LIST, SHOW, LS, RUN, SHELL, STOP, START, EDIT, BACKUP, RESTORE,
          REMOVE);

  /** What a command costs the server that runs it. */
  public enum Cost {
    CHEAP,
    /** Needs much memory or time. */
    EXPENSIVE,
    /** Expensive, and runs as a job if the client prefers that. */
    MAY_BE_JOB,
    /** Works on the whole store and may take hours, so it always runs as a job. */
    MAINTENANCE
  }

  private interface Factory {
    @Nullable Command create(Intarsia program);
  }

  public final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  public final CommandGroup group;
  public final StoreSupport stores;
  public final JvmProfile profile;
  public final Cost cost;
  private final Factory factory;

  CommandType(CommandGroup group, StoreSupport stores, JvmProfile profile) {
    this(group, stores, profile, _ -> null);
  }

  CommandType(CommandGroup group, StoreSupport stores, JvmProfile profile, Factory factory) {
    this(group, stores, profile, factory, Cost.CHEAP);
  }

  CommandType(
      CommandGroup group, StoreSupport stores, JvmProfile profile, Factory factory, Cost cost) {
    this.group = group;
    this.stores = stores;
    this.profile = profile;
    this.factory = factory;
    this.cost = cost;
  }

  public static @Nullable CommandType named(String word) {
    for (CommandType type : values()) {
      if (type.word.equals(word)) {
        return type;
      }
    }
    return null;
  }

  /** The declaration of the running command. A command must have been given. */
  public static CommandType running(Intarsia program) {
    return Objects.requireNonNull(runningIfAny(program));
  }

  /** Like {@link #running}, but null for the nightly job's own instance, which parses nothing. */
  public static @Nullable CommandType runningIfAny(Intarsia program) {
    String name = program.commandName();
    return name == null ? null : named(name);
  }

  public static List<String> words() {
    return Stream.of(values()).map(type -> type.word).toList();
  }

  public static boolean isMaintenance(String word) {
    CommandType type = named(word);
    return type != null && type.cost == Cost.MAINTENANCE;
  }

  /** Returns null if the command needs more than a library. */
  public @Nullable Command create(Intarsia program) {
    return factory.create(program);
  }
}
