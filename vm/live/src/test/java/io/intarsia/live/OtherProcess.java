package io.intarsia.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/** A second process that works on the live image "vm". It reopens the store for each task. */
final class OtherProcess {
  private final Process process;

  OtherProcess() throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                OtherProcess.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  long pid() {
    return process.pid();
  }

  /**
   * Returns the task's result or error message.
   *
   * @param task "open", "commit", "resize", or "hold", which keeps the image open until "release"
   */
  String run(Path store, String task) throws IOException {
    process.getOutputStream().write((task + " " + store + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
    return nextLine();
  }

  /** The result of a task that has first answered "waiting". */
  String nextLine() throws IOException {
    return Objects.requireNonNull(process.inputReader(UTF_8).readLine(), "the process died");
  }

  void stop() throws IOException, InterruptedException {
    process.getOutputStream().close();
    assertThat(process.waitFor()).isZero();
  }

  public static void main(String[] arguments) throws IOException {
    BufferedReader tasks = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = tasks.readLine(); line != null; line = tasks.readLine()) {
      String[] words = line.split(" ", 2);
      System.out.println(perform(words[0], Path.of(words[1]), tasks).replace('\n', ' '));
    }
  }

  private static void reportWaiting(Thread main) {
    while (!Arrays.toString(main.getStackTrace()).matches(".*Waits.*awaitCommit.*")) {
      LockSupport.parkNanos(10_000_000);
    }
    System.out.println("waiting");
  }

  private static String perform(String task, Path store, BufferedReader tasks) throws IOException {
    try (Library library = Libraries.open(store);
        LiveImages images = new LiveImages(library)) {
      if (task.equals("resize")) {
        Thread main = Thread.currentThread();
        Thread.ofPlatform().daemon().start(() -> reportWaiting(main));
        images.resize("vm", 1 << 20);
        return "resized";
      }
      if (task.equals("commit")) {
        CheckInResult version = images.commit("vm", "web", null, Progress.none());
        return version == null ? "nothing" : version.image() + "@" + version.version();
      }
      try (WritableDisk _ = images.open("vm")) {
        if (task.equals("open")) {
          return "opened";
        }
        System.out.println("opened");
        tasks.readLine();
        return "closed";
      }
    } catch (LibraryException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
