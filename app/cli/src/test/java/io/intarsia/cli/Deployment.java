package io.intarsia.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestCluster;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An empty store of some kind, and a user who reaches it in some way. */
public final class Deployment implements AutoCloseable {
  public enum Setting {
    PLAIN,
    ENCRYPTED,
    CLUSTER,
    SSH,
    /** An administrator's account on a server. */
    ADMINISTRATOR,
    /** An ordinary account on a server, which owns the images. */
    OWNER,
    /** The same on a server whose store is encrypted. */
    ENCRYPTED_OWNER,
    /** The owner's {@code --write} token. */
    WRITE_TOKEN,
    /** The owner's {@code --release} token. */
    RELEASE_TOKEN
  }

  /** A random key, which unlike a passphrase is not stretched for each command. */
  private static final String KEY = "0123456789abcdef".repeat(4);

  private final Path home;
  private final Map<String, String> onHost = new HashMap<>();
  private final Map<String, String> ofUser = new HashMap<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private @Nullable PipedSsh ssh;
  private @Nullable LocalServices served;
  private @Nullable LibraryServer server;

  public Deployment(Path home) {
    this.home = home;
    onHost.put("HOME", home.toString());
    ofUser.put("HOME", home.toString());
  }

  public void start(Setting setting) throws IOException {
    Path store = home.resolve("store");
    if (setting == Setting.CLUSTER) {
      TestCluster cluster = new TestCluster();
      resources.push(cluster);
      store = cluster.host(cluster.create(), store);
    }
    onHost.put("INTARSIA_STORE", store.toString());
    if (setting == Setting.ENCRYPTED || setting == Setting.ENCRYPTED_OWNER) {
      onHost.put("INTARSIA_KEY_COMMAND", "printf " + KEY);
      prepare("init --encrypt");
    } else {
      prepare("init");
    }
    switch (setting) {
      case PLAIN, ENCRYPTED, CLUSTER -> ofUser.putAll(onHost);
      case SSH -> {
        ssh = new PipedSsh(home, List.of("--store", store.toString(), "serve-ssh"));
        ofUser.put("INTARSIA_STORE", "ssh://localhost" + store);
      }
      case ADMINISTRATOR -> serve(store, true, "");
      case OWNER, ENCRYPTED_OWNER -> serve(store, false, "");
      case WRITE_TOKEN -> serve(store, false, " --write");
      case RELEASE_TOKEN -> serve(store, false, " --release");
    }
  }

  private void serve(Path store, boolean isAdministrator, String tokenOptions) throws IOException {
    LocalServices library =
        LocalServices.of(Libraries.open(store, () -> Secret.of(KEY.getBytes(UTF_8))));
    resources.push(library);
    try (AccountService accounts = Accounts.of(library)) {
      accounts.addAccount(new Account("builder", Set.of(), isAdministrator), null);
    }
    ofUser.put("INTARSIA_TOKEN", prepare("token create ci --user builder" + tokenOptions));
    served = library;
    listen(library, 0);
    resources.push(() -> Objects.requireNonNull(server).close());
  }

  private void listen(LocalServices library, int port) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    var settings = new ServerSettings(null, address, null, null, List.of());
    server = LibraryServer.start(library, settings, _ -> null, _ -> {}, null);
    ofUser.put("INTARSIA_STORE", "http://127.0.0.1:" + server.port());
  }

  /** Replaces the user's token. */
  public void useToken(String secret) {
    ofUser.put("INTARSIA_TOKEN", secret);
  }

  public int port() {
    return Objects.requireNonNull(server).port();
  }

  public void restartServer() throws Exception {
    int port = port();
    Objects.requireNonNull(server).close();
    listen(Objects.requireNonNull(served), port);
  }

  /** Runs a command on the host that must succeed. */
  public String prepare(String command) {
    Run run = runOnHost(command);
    assertThat(run.status()).as(run.err()).isZero();
    return run.text().strip();
  }

  /** Opens the store directly. */
  public Library open() throws IOException {
    Path store = Path.of(Objects.requireNonNull(onHost.get("INTARSIA_STORE")));
    if (Files.isDirectory(store)) {
      return Libraries.open(store, () -> Secret.of(KEY.getBytes(UTF_8)));
    }
    ClusterLocation location = new ClusterLocation(ClusterSettings.read(store, Map.of(), _ -> {}));
    resources.push(location);
    return Libraries.open(location, KeySource.NONE, Principal.ofProcess());
  }

  /** Runs a command as the user. {@code $STORE} is the default store, and {@code ~} the home. */
  public Run run(String command) throws Exception {
    String[] words = words(command, ofUser);
    return ssh == null ? Run.in(ofUser, false, words) : ssh.run(ofUser, words);
  }

  /** Runs a command with direct access to the store. */
  public Run runOnHost(String command) {
    return Run.in(onHost, false, words(command, onHost));
  }

  private String[] words(String command, Map<String, String> environment) {
    return Arrays.stream(command.split(" ", -1))
        .map(word ->
            word.equals("$STORE")
                ? environment.get("INTARSIA_STORE")
                : word.replace("~/", home + "/"))
        .toArray(String[]::new);
  }

  @Override
  public void close() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }
}
