package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.search.FileConditions;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.server.job.BackgroundIndexer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The text indexer that {@code serve} runs in the background. */
class BackgroundTextTest {
  private static final SearchQuery QUERY =
      new SearchQuery(null, null, null, true, false, FileConditions.NONE, "needle");

  @TempDir Path home;

  @Test
  @Timeout(600)
  void indexesTextInTheBackground() throws IOException, InterruptedException {
    Path tree = Files.createDirectory(home.resolve("tree"));
    Files.writeString(tree.resolve("file"), "a needle");
    Path image = home.resolve("disk.raw");
    ProcessBuilder mke2fs =
        new ProcessBuilder("mke2fs", "-q", "-d", tree.toString(), image.toString(), "1M");
    mke2fs.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(mke2fs.inheritIO().start().waitFor()).isZero();
    Run.good(home, "checkin", image.toString(), "disk");
    List<String> log = new ArrayList<>();
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      try (BackgroundIndexer _ = new BackgroundIndexer(library, log::add)) {
        while (!library.withUnreadText(QUERY).isEmpty()) {
          Thread.sleep(20);
        }
      }
      List<String> found = new ArrayList<>();
      library.search(QUERY, hit -> found.add(hit.image()));
      assertThat(found).containsExactly("disk");
    }
    assertThat(log).isEmpty();
  }

  /** Even an unchecked exception is logged, and the thread survives to retry. */
  @Test
  void logsIndexingFailures() throws InterruptedException {
    Library failing =
        (Library)
            Proxy.newProxyInstance(
                Library.class.getClassLoader(),
                new Class<?>[] {Library.class},
                (_, _, _) -> {
                  throw new IllegalStateException("this writer is closed");
                });
    BlockingQueue<String> log = new LinkedBlockingQueue<>();
    try (BackgroundIndexer _ = new BackgroundIndexer(failing, log::add)) {
      assertThat(log.poll(60, TimeUnit.SECONDS))
          .endsWith("cannot index the text of new versions: this writer is closed");
    }
  }
}
