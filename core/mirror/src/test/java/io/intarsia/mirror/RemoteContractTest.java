package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import io.intarsia.mirror.RemoteSession.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an update expects of a remote, from the real rclone and from {@link SimulatedRclone}. */
class RemoteContractTest {
  private static final String ODD = "a/b/ü \"%41+?#].x";
  private static final Map<Kind, Remote> ROOTS = new EnumMap<>(Kind.class);

  @TempDir private static Path far;
  @TempDir private Path local;

  private enum Kind {
    DIRECTORY,
    BUCKET,
    SIMULATED_DIRECTORY,
    SIMULATED_BUCKET
  }

  private static Remote connect(Kind kind) {
    Rclone rclone = new Rclone(Map.of("RCLONE_CONFIG", ""), Rclone.STALL);
    return switch (kind) {
      case DIRECTORY -> new Remote(rclone, far + "/a [b]", RateLimit.NONE);
      case BUCKET -> new Remote(rclone.with("FAST_LIST", "true"), ":memory:", RateLimit.NONE);
      case SIMULATED_DIRECTORY, SIMULATED_BUCKET ->
          new SimulatedRclone(
                  new TreeMap<>(), kind == Kind.SIMULATED_BUCKET, true, new Random(1), _ -> {})
              .remote();
    };
  }

  @AfterAll
  static void disconnect() {
    ROOTS.values().forEach(Remote::disconnect);
  }

  private Remote empty(Kind kind) {
    return ROOTS
        .computeIfAbsent(kind, RemoteContractTest::connect)
        .child(local.getFileName().toString());
  }

  private void put(Remote remote, String text, String... files) throws IOException {
    for (String file : files) {
      Files.createDirectories(local.resolve(file).getParent());
      Files.setLastModifiedTime(
          Files.writeString(local.resolve(file), text), FileTime.fromMillis(0));
    }
    remote.upload(local, List.of(files), Existing.REPLACE, remote.transfers(4), Progress.none());
  }

  private String get(Remote remote, String file) throws IOException {
    Path to = Files.createTempDirectory(local, "back");
    assertThat(remote.reader().download(List.of(file), to, 1, Progress.none())).isEmpty();
    return Files.exists(to.resolve(file)) ? Files.readString(to.resolve(file)) : "missing";
  }

  @ParameterizedTest
  @EnumSource
  void listsDownToADepth(Kind kind) throws IOException {
    Remote remote = empty(kind);
    assertThat(remote.backend().isBucket())
        .isEqualTo(kind.name().endsWith("BUCKET"))
        .isNotEqualTo(remote.backend().canRename());
    assertThat(remote.list(3)).isEmpty();
    put(remote, "abc", "top", ODD, "records/1", "lost+found/x");

    assertThat(remote.list(1)).isEqualTo(Map.of("top", 3L, "a/", -1L, "records/", -1L));
    assertThat(remote.list(2)).containsOnlyKeys("top", "a/", "a/b/", "records/", "records/1");
    assertThat(remote.listWithoutRecords(9)).containsOnlyKeys("top", "a/", "a/b/", ODD);
    assertThat(remote.lookUp(List.of(ODD, "a", "no/file"))).isEqualTo(Map.of(ODD, 3L));
    assertThat(remote.archived(3)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void readsWhatWasLastWrittenAndSkipsMissingFiles(Kind kind) throws IOException {
    Remote remote = empty(kind);
    put(remote, "old", ODD);
    assertThat(get(remote, ODD)).isEqualTo("old");
    put(remote, "abc", ODD);
    put(remote, "", "empty");
    remote.upload(local, List.of("none"), Existing.REPLACE, Pace.IN_ORDER, Progress.none());

    assertThat(get(remote, ODD)).isEqualTo("abc");
    assertThat(get(remote, "none")).isEqualTo("missing");
    Map<String, String> rfc1321 =
        Map.of(
            ODD, "900150983cd24fb0d6963f7d28e17f72", "empty", "d41d8cd98f00b204e9800998ecf8427e");
    List<String> files = new ArrayList<>(List.of(ODD, "empty", "none"));
    assertThat(remote.reader().checksums(files, "md5", true, Progress.none())).isEqualTo(rfc1321);
    Path start = Files.writeString(local.resolve("start"), "A");
    assertThat(remote.reader().append(ODD, start)).isEmpty();
    assertThat(start).hasContent("Abc");

    // So many files are found through listings.
    IntStream.range(0, Remote.MAX_LOOKUPS).forEach(number -> files.add("no/" + number));
    remote.reader().download(files, local.resolve("many"), 4, Progress.none());
    assertThat(local.resolve("many").resolve(ODD)).hasContent("abc");
    for (List<String> some : List.of(files, files.subList(0, 3))) {
      boolean downloads = remote.backend().listedHash() == null;
      assertThat(remote.reader().checksums(some, "md5", downloads, Progress.none()))
          .isEqualTo(rfc1321);
    }
  }

  /** The claim rests on the first of these moves. */
  @ParameterizedTest
  @EnumSource
  void aMoveWithoutASourceChangesNothing(Kind kind) throws IOException {
    Remote remote = empty(kind);
    Remote staging = remote.child("tmp/staging");
    for (Existing existing : List.of(Existing.KEEP, Existing.REPLACE, Existing.OVERWRITE)) {
      put(remote, "old", ODD);
      put(staging, "new", ODD);
      staging.delete(List.of(ODD));
      assertThat(staging.move(List.of(ODD), remote, existing, Pace.IN_ORDER)).containsOnly(ODD);
      assertThat(get(remote, ODD)).isEqualTo("old");

      put(staging, "new", ODD);
      assertThat(staging.move(List.of(ODD), remote, existing, Pace.IN_ORDER)).isEmpty();
      assertThat(get(remote, ODD)).isEqualTo(existing == Existing.KEEP ? "old" : "new");
      assertThat(get(staging, ODD)).isEqualTo(existing == Existing.KEEP ? "new" : "missing");
    }
  }

  @ParameterizedTest
  @EnumSource
  void deletesOnlyWhatItIsGiven(Kind kind) throws IOException {
    Remote remote = empty(kind);
    put(remote, "abc", ODD, "ab/kept", "c/d/file");

    remote.delete(List.of("c/d/file", "no/file"));
    remote.child("a/").purge();
    remote.child("no/").purge();
    remote.removeEmptyDirectories();

    assertThat(remote.list(9)).containsOnlyKeys("ab/", "ab/kept");
  }

  @ParameterizedTest
  @EnumSource
  void anOrderedStepNeverPassesAFailure(Kind kind) throws IOException {
    List<String> tried = new CopyOnWriteArrayList<>();
    Task task =
        (_, item) -> {
          tried.add(item);
          if (item.equals("a")) {
            throw new IOException("refused");
          }
        };

    assertThat(
            empty(kind)
                .attempt("use", List.of("c", "a", "b"), Pace.IN_ORDER, 2, Progress.none(), task))
        .isEqualTo(Map.of("a", "refused"));
    assertThat(tried).containsExactly("c", "a", "a");
  }
}
