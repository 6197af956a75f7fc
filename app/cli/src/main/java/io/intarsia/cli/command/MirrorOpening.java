package io.intarsia.cli.command;

import io.intarsia.bytes.work.Retrying;
import io.intarsia.command.Intarsia;
import io.intarsia.command.MirrorAddress;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.JvmProfile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.live.MirrorDirectories;
import io.intarsia.mirror.Rclone;
import io.intarsia.mirror.RcloneReader;
import io.intarsia.mirror.Remote;
import io.intarsia.mirror.read.DirectorySource;
import io.intarsia.mirror.read.MirrorLocation;
import io.intarsia.mirror.read.MirrorSource;
import io.intarsia.mirror.read.Patience;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.Blobs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Opens mirrors in place, and chooses the directories for their local state. */
public final class MirrorOpening {

  /** The variables through which rclone finds its configuration, credentials and network. */
  private static final Pattern VARIABLES =
      Pattern.compile(
          "(RCLONE|AWS|AZURE|GOOGLE|OS|OCI|SSL_CERT)_.*|(?i:(https?|no)_proxy)|HOME|PATH|XDG_CONFIG_HOME|SSH_AUTH_SOCK");

  private MirrorOpening() {}

  static MirrorLocation open(
      MirrorAddress address, Intarsia program, Map<String, String> environment) throws IOException {
    Path state = namedState(address);
    String path =
        state == null
            ? address.text()
            : Files.readString(state.resolve(MirrorAddress.FILE)).strip();
    CommandType command = CommandType.runningIfAny(program);
    return MirrorLocation.open(
        source(path, environment, program::note),
        id ->
            state == null
                ? stateDirectory(path, id, environment)
                : requireSameStore(state, path, id),
        command != null && command.profile == JvmProfile.VM_SERVER
            ? new Patience(Retrying.VM_TIMEOUT, state != null || wasOpened(path, environment))
            : Patience.INTERACTIVE,
        program::note);
  }

  /** Null unless the address is a state directory, rather than the mirror itself. */
  private static @Nullable Path namedState(MirrorAddress address) {
    Path directory = Path.of(address.text());
    return address.isDirectory() && !Store.exists(directory) ? directory : null;
  }

  private static MirrorSource source(
      String path, Map<String, String> environment, Consumer<String> warnings) throws IOException {
    if (Remote.isLocal(path)) {
      return new DirectorySource(Path.of(path));
    }
    HostPackage.RCLONE.require("rclone");
    return new RcloneReader(new Rclone(environment, Rclone.STALL), path, warnings);
  }

  /** Two mirrors of one store may differ in age, so each has its own catalog. */
  private static Path stateDirectory(String path, String storeId, Map<String, String> environment) {
    return MirrorDirectories.root(environment)
        .resolve(MirrorDirectories.prefix(storeId) + addressHash(path));
  }

  /** Whether this user has found a mirror at the address before. */
  private static boolean wasOpened(String path, Map<String, String> environment) {
    String suffix = "-" + addressHash(path);
    String[] states =
        MirrorDirectories.root(environment).toFile().list((_, name) -> name.endsWith(suffix));
    return states != null && states.length > 0;
  }

  private static String addressHash(String path) {
    String name = Remote.isLocal(path) ? Remote.realPath(path).toString() : Remote.statusName(path);
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8);
  }

  private static Path requireSameStore(Path state, String path, String storeId)
      throws LibraryException {
    if (!String.valueOf(state.getFileName()).startsWith(MirrorDirectories.prefix(storeId))) {
      throw new LibraryException(
          "%s belongs to another store than the one that is now mirrored in %s"
              .formatted(state, new MirrorAddress(path)));
    }
    return state;
  }

  /**
   * Lets a process that outlives this one open the mirror with {@code --store STATE}, which keeps
   * credentials off its command line. Returns the variables that it needs.
   */
  public static Map<String, String> handOver(
      MirrorAddress address, Path state, Map<String, String> environment) throws IOException {
    if (namedState(address) == null) {
      Blobs.write(
          StoreBackend.of(state).blobs(UUID.randomUUID().toString()),
          MirrorAddress.FILE,
          (address.text() + "\n").getBytes(StandardCharsets.UTF_8));
    }
    Map<String, String> variables = new HashMap<>(environment);
    variables.keySet().removeIf(VARIABLES.asMatchPredicate().negate());
    variables.computeIfPresent(
        "RCLONE_CONFIG",
        (_, file) -> file.isEmpty() ? file : Path.of(file).toAbsolutePath().toString());
    return variables;
  }
}
