package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A store on a file system that is mounted read-only. */
@Tag("root")
class ReadOnlyStoreTest {
  private static final String REASON = "is read-only: its directory";

  @TempDir Path directory = Path.of("");

  private Path image = Path.of("");
  private Path key = Path.of("");
  private Path disk = Path.of("");

  @BeforeEach
  void createFileSystemWithStore() throws IOException {
    Kernel.required();
    image = Images.random(directory.resolve("image"), 7, 300_000);
    key = Files.write(directory.resolve("key"), new byte[40]);
    disk = directory.resolve("disk");
    Path gone = Images.random(directory.resolve("gone"), 8, 200_000);
    Tool.run("mke2fs", "-q", "-F", "-t", "ext4", disk, "40M");
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          Cli cli = Cli.create(point.resolve("store"));
          cli.good("checkin", image, "image");
          cli.good("checkin", gone, "gone");
          cli.good("config", "undelete.days", "0");
          cli.good("remove", "gone");
          Cli.at(point.resolve("sealed")).good("--key-file", key, "init", "--encrypt");
        });
  }

  @Test
  void rejectsWritesAndAllowsReads() {
    Kernel.mounted(
        disk,
        "loop,ro",
        point -> {
          Cli cli = Cli.at(point.resolve("store"));
          for (String words :
              new String[] {
                "checkin " + image + " other",
                "remove image@1",
                "lock image",
                "rename image other",
                "default image 1",
                "config gc.auto 10",
                "reindex image",
                "gc",
                "optimize",
                "repair",
                "rebuild index",
                "rebuild catalog"
              }) {
            cli.refused(point.resolve("store") + " " + REASON, (Object[]) words.split(" "));
          }
          for (String words :
              new String[] {
                "list", "config", "stats", "show image", "verify", "remove image@1 --dry-run"
              }) {
            cli.good((Object[]) words.split(" "));
          }
          Path out = directory.resolve("out");
          cli.good("checkout", "image", out);
          Tool.run("cmp", image, out);
        });
  }

  @Test
  void dryRunsMatchThoseOnWritableStore() {
    List<JsonNode> reports = new ArrayList<>();
    for (String options : new String[] {"loop", "loop,ro"}) {
      Kernel.mounted(
          disk,
          options,
          point -> {
            Cli cli = Cli.at(point.resolve("store"));
            reports.add(cli.json("gc", "--dry-run"));
            reports.add(cli.json("optimize", "--dry-run"));
          });
    }
    assertThat(reports.getFirst().get("freedBytes").asLong()).isGreaterThan(200_000);
    assertThat(reports.subList(2, 4)).isEqualTo(reports.subList(0, 2));
  }

  /** Dry runs rely on this when the store is written through another mount. */
  @Test
  void catalogCatchesUpWithConcurrentWriter() throws IOException {
    Path same = Files.createDirectory(directory.resolve("same"));
    Kernel.mounted(
        disk,
        "loop",
        point -> {
          Path store = point.resolve("store");
          Tool.run("mount", "--bind", store, same);
          Tool.run("mount", "-o", "remount,bind,ro", same);
          try (Workspace reading = new Workspace(same)) {
            long before = reading.catalog().lastRecord();
            Cli.at(store).good("rename", "image", "renamed");
            assertThat(reading.caughtUp(reading.records()).lastRecord()).isEqualTo(before + 1);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          } finally {
            Tool.run("umount", same);
          }
        });
  }

  @Test
  void listsKeysButRejectsKeyChanges() {
    Kernel.mounted(
        disk,
        "loop,ro",
        point -> {
          Cli cli = Cli.at(point.resolve("sealed"));
          assertThat(cli.json("--key-file", key, "key", "list")).hasSize(2);
          cli.refused(REASON, "--key-file", key, "key", "remove", "2");
          cli.refused(REASON, "--key-file", key, "key", "add", "--new-key-file", key);
          cli.refused(REASON, "--key-file", key, "key", "rotate");
        });
  }
}
