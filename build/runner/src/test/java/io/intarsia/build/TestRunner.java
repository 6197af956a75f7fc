package io.intarsia.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.MethodFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

/**
 * One of the JVMs among which {@code ./check} divides the test classes of all modules. Surefire
 * would start new JVMs for each module, and only after the tests of its dependencies.
 *
 * <p>The arguments are a directory and this JVM's number. The directory's file {@code queue} has a
 * line {@code CLASS} or {@code CLASS#METHODS} for each entry; a JVM claims one by creating a file
 * for it. Results go to {@code NUMBER.results} and, as JUnit XML, to {@code ../reports/CLASS},
 * progress and failures to standard output, and the tests' own output to standard error. The
 * property {@code intarsia.excludedTags} may hold a tag expression.
 */
final class TestRunner {
  private static final double TICKS_PER_SECOND = 100;

  /** The exit status that asks {@code junit.sh} for a new JVM. */
  private static final int RESTART = 75;

  private static final int MAX_IDLE_THREADS = 100;

  /** A disk's session may linger for five seconds. Waiting costs less than a new JVM. */
  private static final Duration SESSION_END = Duration.ofSeconds(6);

  private TestRunner() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    // Tests may leave threads behind, which would keep the JVM alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          failure.printStackTrace();
          System.exit(1);
        });
    System.exit(run(Path.of(args[0]), args[1]));
  }

  private static int run(Path directory, String number) throws IOException, InterruptedException {
    Path missingPrograms = Path.of(Objects.requireNonNull(System.getenv("MISSING_PROGRAMS")));
    Path claims = Files.createDirectories(directory.resolve("claims"));
    var resultFile = new FileOutputStream(directory.resolve(number + ".results").toFile(), true);
    PrintStream results = new PrintStream(resultFile, true, UTF_8);
    PrintStream console = System.out;
    System.setOut(System.err);
    Launcher launcher = LauncherFactory.create();
    List<String> queue = Files.readAllLines(directory.resolve("queue"));
    for (int i = 0; i < queue.size(); i++) {
      String name = queue.get(i);
      if (!claim(claims.resolve(Integer.toString(i)))) {
        continue;
      }
      if (i % 25 == 24) {
        console.printf("check: %s: class %d of %d%n", directory.getFileName(), i + 1, queue.size());
      }
      System.err.println("Running " + name);
      Files.writeString(missingPrograms, "");
      double cpuBefore = cpuSeconds();
      long startNanos = System.nanoTime();
      launcher.execute(
          request(name),
          new ResultWriter(name, missingPrograms, results, console),
          new LegacyXmlReportGeneratingListener(
              directory.resolveSibling("reports").resolve(name),
              new PrintWriter(console, true, UTF_8)));
      double wallSeconds = (System.nanoTime() - startNanos) / 1e9;
      results.println("time\t" + name + "\t" + (cpuSeconds() - cpuBefore) + "\t" + wallSeconds);
      if (hasLeftovers()) {
        System.err.println("Restarting the JVM, because threads or memory remain after " + name);
        System.err.println(threadCounts());
        return RESTART;
      }
    }
    return 0;
  }

  /**
   * Whether later classes could be affected. While a stored disk is open, the process keeps its
   * frame cache, which hides reads from the tests that count them.
   */
  private static boolean hasLeftovers() throws InterruptedException {
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    for (Thread thread : threads) {
      if (thread.getName().equals("session") && !thread.join(SESSION_END)) {
        return true;
      }
    }
    return threads.size() > MAX_IDLE_THREADS || retainsMemory();
  }

  /** The number of threads with each name, ignoring digits. */
  private static Map<String, Integer> threadCounts() {
    Map<String, Integer> counts = new TreeMap<>();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      counts.merge(thread.getName().replaceAll("\\d+", "N"), 1, Integer::sum);
    }
    return counts;
  }

  private static boolean retainsMemory() {
    Runtime heap = Runtime.getRuntime();
    if (heap.totalMemory() - heap.freeMemory() < heap.maxMemory() * 2 / 3) {
      return false;
    }
    System.gc();
    return heap.totalMemory() - heap.freeMemory() > heap.maxMemory() / 3;
  }

  /** As in Surefire, methods are separated by {@code +} and may contain {@code *}. */
  private static LauncherDiscoveryRequest request(String entry) {
    String[] parts = entry.split("#", 2);
    LauncherDiscoveryRequestBuilder request =
        LauncherDiscoveryRequestBuilder.request().selectors(selectClass(parts[0]));
    if (parts.length > 1) {
      String methods = parts[1].replace('+', '|').replace("*", ".*");
      request.filters(MethodFilter.includeMethodNamePatterns(".*#(" + methods + ")"));
    }
    String excludedTags = System.getProperty("intarsia.excludedTags");
    if (excludedTags != null) {
      request.filters(TagFilter.excludeTags(excludedTags));
    }
    return request.build();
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
