package io.intarsia.command;

import static io.intarsia.command.CommandGroup.DISKS;
import static io.intarsia.command.CommandGroup.IMAGES;
import static io.intarsia.command.CommandGroup.INSPECT;
import static io.intarsia.command.CommandGroup.MODIFY;
import static io.intarsia.command.CommandGroup.OFF_SITE;
import static io.intarsia.command.CommandGroup.ORGANIZE;
import static io.intarsia.command.CommandGroup.OTHER;
import static io.intarsia.command.CommandGroup.SERVERS;
import static io.intarsia.command.CommandGroup.STORE;
import static io.intarsia.command.CommandGroup.VMS;
import static io.intarsia.command.CommandGroup.VM_BACKUP;
import static io.intarsia.command.JvmProfile.DISK_SERVER;
import static io.intarsia.command.JvmProfile.IMPORT;
import static io.intarsia.command.JvmProfile.SNAPSHOT;
import static io.intarsia.command.JvmProfile.STANDARD;
import static io.intarsia.command.JvmProfile.SUPERVISOR;
import static io.intarsia.command.JvmProfile.TRANSFER;
import static io.intarsia.command.JvmProfile.VM_SERVER;
import static io.intarsia.command.JvmProfile.WEB_SERVER;
import static io.intarsia.command.StoreSupport.ANY_STORE;
import static io.intarsia.command.StoreSupport.DIRECT_ONLY;
import static io.intarsia.command.StoreSupport.NO_MIRROR;
import static io.intarsia.command.StoreSupport.NO_SERVER;

import java.util.List;
import java.util.Locale;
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

  EDIT(MODIFY, NO_MIRROR.writing(), STANDARD),
  PATCH(MODIFY, NO_MIRROR.writing(), STANDARD),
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
