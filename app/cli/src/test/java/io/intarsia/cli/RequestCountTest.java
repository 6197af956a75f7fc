package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.LibraryServer;
import io.intarsia.server.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that cover all images do not ask a server about each of them. */
@Tag("slow")
class RequestCountTest {
  private static final int IMAGES = 12;

  @TempDir static Path home;

  /** Three of the images have two versions. */
  @BeforeAll
  static void createStores() throws IOException {
    Path disk = Files.write(home.resolve("disk"), new byte[4096]);
    try (Library library = Libraries.create(home.resolve("store"), 64 << 10)) {
      for (int i = 0; i < IMAGES + 3; i++) {
        library.checkIn(CheckInRequest.of(disk, "image" + i % IMAGES), Progress.none());
      }
    }
    String copy = home.resolve("copy").toString();
    Run.good(home, "--store", copy, "init");
    Run.good(home, "--store", home.resolve("store").toString(), "push", "--all", copy);
  }

  @ParameterizedTest
  @CsvSource({
    "refresh --all, versions, 0",
    "refresh --all, show, 0",
    "expire --keep-last 1 --dry-run, log, 0",
    "expire --keep-last 1 --dry-run, cat, 0",
    "expire --keep-last 1 --dry-run, remove, 0",
    "expire --keep-last 1 --dry-run, plan-by-arrival, 3",
    "packages --all, versions, 0",
    "inventory HOME/tables, versions, 0",
    "push --all HOME/copy, versions, 0",
    "pull --all HOME/copy, transfer-images, 1",
  })
  void requestsOfOneKind(String command, String operation, int expected) throws IOException {
    assertThat(requests(command))
        .isNotEmpty()
        .filteredOn(path -> path.endsWith("/" + operation))
        .hasSize(expected);
  }

  private static List<String> requests(String command) throws IOException {
    Path socket = home.resolve("socket");
    List<String> log = new CopyOnWriteArrayList<>();
    try (LocalServices library = LocalServices.of(Libraries.open(home.resolve("store")));
        LibraryServer _ =
            LibraryServer.start(
                library,
                ServerSettings.ofSocket(socket),
                request -> {
                  log.add(request.getHttpURI().getPath());
                  return Principal.ofProcess();
                },
                _ -> {},
                null)) {
      List<String> words = new ArrayList<>(List.of("--store", "unix:" + socket));
      for (String word : command.split(" ", -1)) {
        words.add(word.replace("HOME", home.toString()));
      }
      Run.good(home, words.toArray(String[]::new));
    }
    return log;
  }
}
