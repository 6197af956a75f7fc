package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A server, mount or VM in its own process, which can be killed and started again. */
final class ServingProcess implements AutoCloseable {
  private final Cli cli;
  private final List<String> wrapper;
  private final Object[] words;
  private @Nullable Path mountPoint;
  private Cli.@Nullable Running running;

  private ServingProcess(Cli cli, List<String> wrapper, Object... words) {
    this.cli = cli;
    this.wrapper = wrapper;
    this.words = words;
  }

  static ServingProcess nbd(Cli cli, Path key, Path socket) {
    return new ServingProcess(
        cli, List.of(), "--key-file=" + key, "nbd", "--listen", "unix:" + socket);
  }

  static ServingProcess node(Cli cli, Path key, Path socket) {
    return new ServingProcess(
        cli, List.of(), "--key-file=" + key, "node", "--nbd", "unix:" + socket);
  }

  static ServingProcess vm(Cli cli, Path key, String live) {
    return new ServingProcess(
        cli, List.of(), "--key-file=" + key, "run", "live/" + live, "--console", "--memory=32MiB");
  }

  /** Unlike the others, it gets its key from a command. */
  static ServingProcess server(Cli cli, Path key, Path socket) {
    return new ServingProcess(
        cli, List.of("env", "INTARSIA_KEY_COMMAND=cat '" + key + "'"), "serve", "--socket", socket);
  }

  static ServingProcess mount(Cli cli, Path key, Path point) throws IOException {
    ServingProcess mount = new ServingProcess(cli, List.of(), "--key-file=" + key, "mount", point);
    mount.mountPoint = Files.createDirectory(point);
    return mount;
  }

  /** Returns once it serves. */
  ServingProcess start() throws IOException, InterruptedException {
    Cli.Running started = cli.start(wrapper, words);
    running = started;
    while (!serves(started) && !started.process().waitFor(20, TimeUnit.MILLISECONDS)) {}
    assertRuns();
    return this;
  }

  private static boolean serves(Cli.Running started) throws IOException {
    return Files.size(started.out()) > 0
        || Files.readString(started.err()).contains("this is the serial console");
  }

  void assertRuns() throws IOException {
    Cli.Running started = Objects.requireNonNull(running);
    assertThat(started.process().isAlive()).as(Files.readString(started.err())).isTrue();
  }

  /** Waits until it ends by itself. */
  Cli.Outcome awaitEnd() throws InterruptedException {
    Cli.Running started = Objects.requireNonNull(running);
    started.process().waitFor(); // first, since closing its input would end a console
    running = null;
    return Cli.end(started, words);
  }

  void kill() {
    if (running != null) {
      running.process().destroyForcibly();
      System.out.print(Cli.end(running, words).err());
      running = null;
    }
  }

  @Override
  public void close() {
    kill();
    if (mountPoint != null) {
      Tool.upTo(32, "umount", "--lazy", mountPoint);
    }
  }
}
