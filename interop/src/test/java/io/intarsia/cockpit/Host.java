package io.intarsia.cockpit;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The container that {@code interop/cockpit/boot.sh} starts. */
final class Host implements AutoCloseable {
  private final Process container;
  private final Path console;
  private final Path changes;

  Host(Path system, Path directory) throws IOException {
    console = directory.resolve("console");
    changes = directory.resolve("upper");
    container =
        new ProcessBuilder(
                "unshare",
                "--mount",
                "--propagation=slave",
                "../interop/cockpit/boot.sh",
                system.toString(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(console.toFile())
            .start();
  }

  void awaitBoot() throws IOException {
    Wait.until("systemd", () -> !container.isAlive() || init().isPresent());
    assertThat(init()).as("systemd, after this output:%n%s", Files.readString(console)).isPresent();
    await("systemctl is-active multi-user.target && virsh uri");
  }

  private Optional<ProcessHandle> init() {
    return container
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("/systemd"))
        .findAny();
  }

  long pid() {
    return init().orElseThrow().pid();
  }

  /** The path at which this process finds a file of the container. */
  Path file(String path) {
    return Path.of("/proc/" + pid() + "/root" + path);
  }

  /** Runs a shell script as root, and returns its output. The script must succeed. */
  String run(String script, String... arguments) {
    return new String(Tool.run(command(script, arguments)).out(), StandardCharsets.UTF_8).strip();
  }

  /** Repeats a shell script until it succeeds. */
  void await(String script, String... arguments) {
    Wait.until(
        script, () -> Tool.start(Wait.TIMEOUT, true, command(script, arguments)).status() == 0);
  }

  private Object[] command(String script, String... arguments) {
    List<String> words = new ArrayList<>(List.of("nsenter", "--all", "--target=" + pid()));
    words.addAll(List.of("env", "-i", "HOME=/root", "PATH=/usr/sbin:/usr/bin", "LC_ALL=C.UTF-8"));
    words.addAll(List.of("sh", "-euc", script, "sh"));
    words.addAll(List.of(arguments));
    return words.toArray();
  }

  /** Killing the first process ends all others, even if a failed test has left a unit hanging. */
  @Override
  public void close() {
    init().orElse(container.toHandle()).destroyForcibly();
    container.onExit().orTimeout(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    Path cgroup = changes.resolveSibling("cgroup");
    Tool.run("sh", "-c", "find \"$(readlink \"$0\")\" -type d -delete; rm -f \"$0\"", cgroup);
    // JUnit would warn about each absolute symbolic link.
    Tool.run("rm", "-rf", changes);
  }
}
