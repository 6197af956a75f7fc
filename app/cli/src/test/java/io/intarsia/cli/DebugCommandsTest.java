package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.HostProgram;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Commands with the debug log on. Every secret that the test chooses contains "sesame". */
@Tag("slow")
class DebugCommandsTest {
  @TempDir Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> secrets = new ArrayList<>(List.of("sesame"));
  private int checkedLength;

  @BeforeEach
  void turnLogOn() {
    environment.put("HOME", home.toString());
    environment.put(DebugLog.VARIABLE, home + "/log");
  }

  @AfterEach
  void turnLogOff() throws IOException {
    DebugLog.close();
  }

  private Run run(int status, String line, String... more) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of(more));
    words.replaceAll(word -> word.replace("~", home.toString()));
    Run run = Run.in(environment, false, words.toArray(String[]::new));
    assertThat(run.status()).as("%s: %s", line, run.err()).isEqualTo(status);
    return run;
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(home.resolve(name), text.replace("~", home.toString()));
  }

  private String generatedSecret(String line, String key) {
    secrets.add(JsonMapper.shared().readTree(run(0, line, "--json").out()).get(key).asString());
    return secrets.getLast();
  }

  /** Checks the entries since the last call. */
  private void assertLogged(String... patterns) throws IOException {
    String log = Files.readString(home.resolve("log"));
    assertThat(log).doesNotContain(secrets);
    for (String pattern : patterns) {
      assertThat(log.substring(checkedLength)).containsPattern(pattern);
    }
    checkedLength = log.length();
  }

  @Test
  @Tag("root")
  @Tag("daemon")
  @Needs(Privilege.MOUNT)
  void logsWhatHappenedButNoSecret() throws IOException {
    HttpServer web =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    AtomicBoolean wasBusy = new AtomicBoolean();
    web.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            int refusal = path.startsWith("/busy") && !wasBusy.getAndSet(true) ? 503 : 403;
            exchange.sendResponseHeaders(path.startsWith("/ok") ? 200 : refusal, 0);
            exchange.getResponseBody().write("sesame".getBytes(StandardCharsets.UTF_8));
          }
        });
    web.start();
    try (Socket notListening = new Socket()) {
      notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String open = "127.0.0.1:" + web.getAddress().getPort();
      String closed = "127.0.0.1:" + notListening.getLocalPort();
      useKeys();
      useGuest();
      useServer();
      useUrls(open, closed);
      useStorage(closed);
      runNightlyJob(open);
    } finally {
      web.stop(0);
    }
  }

  private void useKeys() throws IOException {
    write("key", "\0sesame-key-0123456789abcdefghijk");
    generatedSecret("--key-file ~/key init --encrypt", "recoveryKey");
    environment.put("INTARSIA_KEY_COMMAND", "echo sesame-wrong-passphrase");
    run(1, "list");
    environment.put("INTARSIA_KEY_COMMAND", "echo sesame; exit 7");
    run(1, "list");
    environment.put("INTARSIA_KEY_COMMAND", "cat '" + home + "/key' # sesame");
    run(0, "list");
    run(2, "list --sesame");
    assertLogged(
        "command started: intarsia --key-file init --encrypt",
        "started: sh \\* \\(from KeyProgram",
        "exited with status 7 after \\d+ ms",
        "failed: the command: KeyException",
        "command ended with status 2");
    // The other commands need not spend time on deriving the key.
    environment.remove("INTARSIA_KEY_COMMAND");
    environment.put("INTARSIA_STORE", home + "/plain");
    run(0, "init");
  }

  private void useGuest() throws IOException {
    Files.createDirectory(home.resolve("tree"));
    write("tree/sesame-name", "sesame-content");
    HostProgram.run(List.of("mke2fs", "-qt", "ext4", "-d", home + "/tree", home + "/disk", "4m"));
    run(0, "checkin ~/disk web --message sesame");
    assertThat(run(0, "cat web:/sesame-name").text()).isEqualTo("sesame-content");
    assertThat(run(1, "cat web:/sesame-missing").err()).contains("sesame");
    run(0, "edit web -- cp sesame-name sesame-copy");
    run(1, "edit web -- sh -c", "grep -q sesame-content sesame-name && exit 9");
    assertLogged("task ended after \\d+ ms", "started: .*HostCommand", "exited with status 9");
  }

  private void useServer() throws IOException {
    write("password", "sesame-password");
    run(0, "user add anna.test --password-file ~/password");
    String token = generatedSecret("token create --user anna.test", "token");
    String address;
    try (ServerSocket free = new ServerSocket()) {
      free.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Runnable clients =
        () -> {
          environment.put("INTARSIA_TOKEN", token);
          run(0, "list --store http://" + address);
          run(1, "cat web:/sesame-missing --store http://" + address);
          environment.put("INTARSIA_TOKEN", token.substring(0, token.length() - 6) + "sesame");
          run(1, "list --store http://" + address);
        };
    Run server =
        Run.serving(
            home, clients, "--store", home + "/plain", "serve", "--listen", address, "--json");
    assertThat(server.status()).as(server.err()).isZero();
    secrets.add(
        JsonMapper.shared()
            .readTree(server.out())
            .get("login")
            .asString()
            .replaceAll(".*[=/#]", ""));
    assertLogged("remote call list ", "request: status 200", "request: status 401");
  }

  private void useUrls(String open, String closed) throws IOException {
    run(0, "notify --test --webhook http://" + open + "/ok/sesame");
    run(1, "notify --test --webhook http://" + open + "/sesame");
    run(
        1,
        "notify --test --webhook off --mail a@example.org --smtp-password-file ~/password --smtp"
            + " smtp://sesame@"
            + closed);
    run(1, "checkin http://anna:sesame@" + open + "/sesame.raw?token=sesame other");
    run(1, "checkin http://" + open + "/busy/sesame.raw?token=sesame other");
    assertLogged(
        "failed: a notification", "retrying: a download failed", "caused by ConnectException");
  }

  private void useStorage(String closed) throws IOException {
    environment.put("RCLONE_CONFIG_PASS", "sesame");
    run(0, "mirror :local,description=sesame:~/mirror");
    run(1, "mirror :unknown,secret_access_key=sesame:bucket");
    write(
        "cluster.toml",
        """
        s3 = { endpoint = 'http://%s', bucket = 'images', access-key = 'sesame', secret-key = 'sesame' }
        database.url = 'jdbc:postgresql://%s/images?user=anna&password=sesame'
        local = { directory = '~/node', timeout = 1 }
        """
            .formatted(closed, closed));
    run(1, "--store ~/cluster.toml list");
    assertLogged("rclone \\* serve", "exited with status 137", "ClusterException", "PSQLException");
  }

  /** As on a real host, the variable is in the job's file. libvirt's mock cannot make backups. */
  private void runNightlyJob(String open) throws IOException {
    DebugLog.close();
    write("variables", DebugLog.VARIABLE + "=" + environment.remove(DebugLog.VARIABLE));
    write(
        "nightly.toml",
        """
        connect = 'test:///default'
        verify = false
        pre-command = 'echo sesame'
        after-job = 'echo sesame >&2; exit 8'
        webhook = 'http://%s/ok/sesame'
        ping = 'http://%s/ok/sesame'
        """
            .formatted(open, open));
    run(1, "nightly --config ~/nightly.toml --env-file ~/variables");
    assertLogged(
        "started: virsh \\* list",
        "command started: intarsia backup .*--worker",
        "step backup test: FAILED after \\d+ ms",
        "exited with status 8",
        "step ping: OK");
  }

  @Test
  void anUnwritableLogIsOnlyAWarning() {
    environment.put(DebugLog.VARIABLE, home + "/missing/log");
    assertThat(run(0, "init").err()).containsOnlyOnce("warning: cannot write the debug log");
  }

  @Test
  void anInternalErrorSaysHowToReportIt() throws IOException {
    environment.put("INTARSIA_TRACE", "1");
    OutputStream buggy =
        new OutputStream() {
          @Override
          public void write(int value) {
            throw new IllegalStateException("sesame");
          }
        };
    assertThat(Run.into(buggy, environment, false, "init").err())
        .contains("internal error", "report this bug", DebugLog.VARIABLE, "\tat io.intarsia.");
    assertLogged("failed: the command: IllegalStateException\n +at io.intarsia.");
  }
}
