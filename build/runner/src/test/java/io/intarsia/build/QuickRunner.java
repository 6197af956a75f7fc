package io.intarsia.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * One of the JVMs among which {@code ./check --quick} divides the test classes of all modules.
 * Surefire would start new JVMs for each module, and only after the tests of its dependencies.
 *
 * <p>The arguments are a directory, this JVM's number, and the tags to exclude. The directory's
 * file {@code classes} lists the classes; a JVM claims one by creating a file of its name. Results
 * go to {@code NUMBER.results}, and the tests' output to {@code NUMBER.log}.
 */
final class QuickRunner {
  private static final double TICKS_PER_SECOND = 100;

  private QuickRunner() {}

  public static void main(String[] args) throws IOException {
    Path queue = Path.of(args[0]);
    List<String> excludedTags = List.of(args[2].split(" ", -1));
    Path missingPrograms = Path.of(Objects.requireNonNull(System.getenv("MISSING_PROGRAMS")));
    PrintStream console = System.out;
    PrintStream log = new PrintStream(queue.resolve(args[1] + ".log").toFile(), UTF_8);
    PrintStream results = new PrintStream(queue.resolve(args[1] + ".results").toFile(), UTF_8);
    System.setOut(log);
    System.setErr(log);
    Launcher launcher = LauncherFactory.create();
    List<String> classes = Files.readAllLines(queue.resolve("classes"));
    for (int i = 0; i < classes.size(); i++) {
      String name = classes.get(i);
      if (!claim(queue.resolve(name))) {
        continue;
      }
      if (i % 100 == 99) {
        console.println("check: class " + (i + 1) + " of " + classes.size());
      }
      log.println("Running " + name);
      Files.writeString(missingPrograms, "");
      double started = cpuSeconds();
      launcher.execute(
          LauncherDiscoveryRequestBuilder.request()
              .selectors(selectClass(name))
              .filters(TagFilter.excludeTags(excludedTags))
              .build(),
          new ResultWriter(name, missingPrograms, results, console));
      results.println("time\t" + name + "\t" + (cpuSeconds() - started));
    }
    System.exit(0); // tests may have left threads behind
  }

  private static boolean claim(Path marker) throws IOException {
    try {
      Files.createFile(marker);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  /** Includes the children that have ended: fields 14 to 17 in proc_pid_stat(5). */
  private static double cpuSeconds() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    List<String> fromThird = List.of(stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1));
    return fromThird.subList(11, 15).stream().mapToLong(Long::parseLong).sum() / TICKS_PER_SECOND;
  }
}
