package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Housekeeping files of file systems and NAS devices neither block init nor harm a store. */
class DedicatedDiskTest {
  private static final List<String> FILES =
      List.of(
          "lost+found/#12",
          "@eaDir/0000000000000001.pack@SynoEAStream",
          "#recycle/old.pack",
          ".snapshot/hourly.0/store",
          "$RECYCLE.BIN/desktop.ini",
          "System Volume Information/IndexerVolumeGuid",
          ".Trash-1000/files/old.pack",
          ".DS_Store",
          "._store",
          "Thumbs.db");

  @TempDir Path work;
  private final List<Path> housekeepingFiles = new ArrayList<>();

  private void addHousekeepingFiles(Path directory) throws IOException {
    for (String name : FILES) {
      Path file = directory.resolve(name);
      Files.createDirectories(directory.resolve(name.substring(0, name.lastIndexOf('/') + 1)));
      housekeepingFiles.add(Files.writeString(file, "foreign"));
    }
  }

  private Path disk(int seed) throws IOException {
    byte[] bytes = new byte[1 << 20];
    new SplittableRandom(seed).nextBytes(bytes);
    return Files.write(work.resolve(seed + ".raw"), bytes);
  }

  @Test
  void housekeepingFilesAreIgnoredAndKept() throws IOException {
    Path store = work.resolve("store");
    addHousekeepingFiles(store);
    Cli cli = Cli.create(store);
    cli.good("checkin", disk(1), "a");
    cli.good("checkin", disk(2), "b");
    cli.good("clone", "b", "live");
    cli.good("reindex", "--text");
    JsonNode size = cli.json("stats").required("storedBytes");
    try (Stream<Path> all = Files.walk(store)) {
      for (Path directory : all.filter(Files::isDirectory).toList()) {
        if (housekeepingFiles.stream().noneMatch(file -> file.startsWith(directory))) {
          addHousekeepingFiles(directory);
        }
      }
    }

    assertThat(cli.json("stats").path("storedBytes")).isEqualTo(size);
    cli.good("commit", "live");
    cli.good("remove", "a", "--all", "--purge");
    cli.good("gc");
    cli.good("verify");
    cli.good("repair");
    cli.good("search", "--text", "word");
    cli.good("checkout", "b", work.resolve("out.raw"));

    assertThat(work.resolve("out.raw")).hasSameBinaryContentAs(disk(2));
    housekeepingFiles.removeIf(
        file -> file.startsWith(store.resolve("live"))); // layers are deleted whole
    assertThat(housekeepingFiles).allMatch(Files::exists);
  }

  @Test
  void initRejectsAndNamesOtherEntries() throws IOException {
    addHousekeepingFiles(work);
    Files.createFile(work.resolve(".profile"));

    Cli.at(work).refused("'.profile'", "init");
  }
}
