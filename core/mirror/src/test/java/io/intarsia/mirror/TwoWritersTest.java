package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two stores update one mirror, and are paused and killed at any request. After each step, the
 * mirror must restore every backup that an update has reported and no record has removed.
 */
@Tag("slow")
class TwoWritersTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);

  /** Each step restores the whole mirror, so many short histories are cheaper than a long one. */
  private static final int HISTORIES = Boolean.getBoolean("intarsia.long") ? 20 : 1;

  private static final int ROUNDS = 10;

  private static final String LOST = "another store began to update";
  private static final String DELETING = "another store began to delete";

  /** Most requests are harmless, so the simulation also aims at these. */
  private static final List<String> CRITICAL =
      List.of(
          "write index/",
          "write records/",
          "write checkpoint/",
          "delete index/",
          "delete packs/",
          "delete tmp/",
          "write tmp/",
          "list tmp/");

  @TempDir private Path directory;
  private final NavigableMap<String, byte[]> files = new TreeMap<>();
  private SplittableRandom random = new SplittableRandom(SEED);
  private final Map<Path, SteppedUpdate> running = new HashMap<>();
  private final Set<String> reported = new TreeSet<>();
  private Map<String, byte[]> checked = Map.of();
  private boolean isBucket = true;
  private boolean mayDelete = true;
  private int backups;
  private Path old;
  private Path other;

  @BeforeEach
  void createMirror() throws IOException {
    old = directory.resolve("old");
    other = directory.resolve("other");
    try (Library library = Libraries.create(old, StoreOptions.ofChunkSize(4096))) {
      library.changeSettings(settings -> settings.withUndeleteDays(0));
    }
    backUp(old);
    backUp(old);
    assertThat(finish(old)).isEqualTo("done");
  }

  @AfterEach
  void killUpdates() {
    running.values().forEach(SteppedUpdate::kill);
  }

  static Stream<Arguments> histories() {
    return IntStream.range(0, HISTORIES)
        .boxed()
        .flatMap(history -> Stream.of(arguments(history, true), arguments(history, false)));
  }

  @ParameterizedTest
  @MethodSource("histories")
  void noInterleavingLosesABackup(int history, boolean bucket) throws IOException {
    System.out.println("seed " + SEED + ", history " + history);
    random = new SplittableRandom(SEED + history);
    isBucket = bucket;
    // In the second history, the checkpoint's head overflows into a part at 512 records.
    int records = history == 1 ? 505 : CheckpointUpload.MIN_RECORDS;
    MirrorCheckpointTest.addRecords(old, KeySource.NONE, "vm1", records);
    assertThat(finish(old)).isEqualTo("done"); // so that a restored store has these records too
    for (int round = 0; round < ROUNDS; round++) {
      interleave(round % 3 == 0);
      // Whatever was killed, one of the two can carry on.
      if (random.nextBoolean()) {
        swap();
      }
      if (!finish(old).equals("done")) {
        swap();
        assertThat(finish(old)).isEqualTo("done");
      }
      // The other store is retired now, so its announcements may go, as the manual says.
      files.keySet().removeIf(file -> file.endsWith(Deletion.SUFFIX));
      assertThat(files).containsKey(SimulatedRclone.ROOT + Checkpoint.HEAD);
    }
  }

  /**
   * @param overtakes whether the second update runs while the first is about to publish a backup
   */
  private void interleave(boolean overtakes) throws IOException {
    int origin = random.nextInt(4);
    if (origin == 0) {
      restore(other);
    }
    change(old);
    if (origin == 1 || origin == 2) {
      copyOld();
      change(old);
    }
    if (overtakes) {
      backUp(old);
      pause(old, random.nextBoolean() ? "write index/" : "write records/");
    } else {
      step(old, anyRequest());
    }
    if (origin == 3) {
      restore(other);
    }
    change(other);
    if (overtakes && finish(other).equals("done")) {
      Map<String, byte[]> before = published();
      assertThat(finish(old)).startsWith(LOST);
      assertThat(published()).isEqualTo(before);
    }
    for (int turn = random.nextInt(4); turn >= 0; turn--) {
      step(other, random.nextInt(3) == 0 ? _ -> false : anyRequest());
      if (random.nextInt(4) == 0) {
        kill(random.nextBoolean() ? old : other);
      }
      swap();
    }
    for (Path store : List.of(other, old)) {
      if (running.containsKey(store) && random.nextInt(3) > 0) {
        finish(store);
      }
      kill(store);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"write packs/", "write index/", "write records/"})
  void aPausedUpdateThatHasLostTheMirrorChangesNothing(String request) throws IOException {
    restore(other);
    backUp(old);
    backUp(other);
    pause(old, request);
    assertThat(finish(other)).isEqualTo("done");
    Map<String, byte[]> before = published();

    assertThat(finish(old)).startsWith(LOST);
    assertThat(published()).containsAllEntriesOf(before);
    assertThat(finish(old)).contains("diverged");
    assertThat(finish(other)).isEqualTo("done");
    assertThat(files.keySet()).isEqualTo(before.keySet());
  }

  @Test
  void aTakeoverLeavesNoGapInTheRecords() throws IOException {
    restore(other);
    for (int i = 0; i < 3; i++) {
      backUp(old);
    }
    pause(old, "write records/");
    step(other, nth(2, request -> request.matches("delete tmp/.*rec")));

    assertThat(finish(old)).startsWith(LOST);
    assertThat(finish(other)).contains("is ahead of this store by 2 changes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete index/", "delete packs/"})
  void noStoreReliesOnFilesThatAPausedUpdateWillDelete(String request) throws IOException {
    removeOne(old);
    copyOld();
    collect(old, false);
    pause(old, request);

    assertThat(finish(other)).startsWith(DELETING);
    restore(other);
    backUp(other);
    assertThat(finish(other)).isEqualTo("done");
    assertThat(finish(old)).startsWith(LOST);
  }

  @Test
  void backupsReachABucketThatRefusesDeletions() throws IOException {
    mayDelete = false;
    backUp(old);
    assertThat(finish(old)).isEqualTo("done");

    restore(other);
    backUp(other);
    // Packs and parity are sent in any order, and neither may have arrived yet.
    assertThat(step(other, request -> request.matches("write (packs|heal)/.*")))
        .isEqualTo("paused");
    assertThat(finish(old)).isEqualTo("done");
    assertThat(finish(other)).startsWith(LOST);

    backUp(old);
    assertThat(finish(old)).startsWith("cannot delete"); // the other store's packs
    assertThat(files).containsKey(SimulatedRclone.ROOT + RecordFile.key(4));

    mayDelete = true;
    assertThat(finish(old)).isEqualTo("done");
    assertThat(files).isEqualTo(published());
  }

  @Test
  void aRefusedStoreDoesNotDisturbTheWriter() throws IOException {
    restore(other);
    backUp(other);
    pause(other, "write last-record");

    assertThat(finish(old)).contains("is ahead");
    assertThat(finish(other)).isEqualTo("done");
  }

  @ParameterizedTest
  @ValueSource(strings = {"write index/", "write last-record"})
  void noticesTheRecordOfAWriterWithoutAClaim(String request) throws IOException {
    backUp(old);
    pause(old, request);
    String record = SimulatedRclone.ROOT + RecordFile.key(3);
    byte[] foreign = {1};
    files.put(record, foreign);

    SteppedUpdate update = update(old);
    update.runUntil(_ -> false);
    assertThat(update.state()).startsWith(LOST);
    assertThat(files).containsEntry(record, foreign);
  }

  private Predicate<String> anyRequest() {
    String kind = CRITICAL.get(random.nextInt(CRITICAL.size()));
    return switch (random.nextInt(4)) {
      case 0 -> nth(random.nextInt(1, 300), _ -> true);
      case 1 -> nth(random.nextInt(1, 40), request -> request.matches("(write|delete) .*"));
      default -> nth(random.nextInt(1, 3), request -> request.startsWith(kind));
    };
  }

  private static Predicate<String> nth(int count, Predicate<String> kind) {
    AtomicInteger seen = new AtomicInteger();
    return kind.and(_ -> seen.incrementAndGet() == count);
  }

  private Remote remote(Consumer<String> request) {
    return new SimulatedRclone(files, isBucket, mayDelete, new Random(SEED + backups), request)
        .remote();
  }

  private SteppedUpdate update(Path store) {
    return running.computeIfAbsent(store, _ -> new SteppedUpdate(store, this::remote));
  }

  /** Starts or resumes a store's update, checks the mirror, and returns the update's state. */
  private String step(Path store, Predicate<String> until) throws IOException {
    SteppedUpdate update = update(store);
    update.runUntil(until);
    String state = update.state();
    if (!state.equals("paused")) {
      running.remove(store);
    }
    boolean hasReportedMore = state.equals("done") && reported.addAll(images(store));
    if (hasReportedMore || !published().equals(checked)) {
      checkMirror();
    }
    return state;
  }

  private void pause(Path store, String request) throws IOException {
    assertThat(step(store, each -> each.startsWith(request))).isEqualTo("paused");
  }

  private String finish(Path store) throws IOException {
    return step(store, _ -> false);
  }

  private void kill(Path store) {
    SteppedUpdate update = running.remove(store);
    if (update != null) {
      update.kill();
    }
  }

  private void swap() {
    Path first = old;
    old = other;
    other = first;
  }

  private Map<String, byte[]> published() {
    Map<String, byte[]> published = new TreeMap<>(files);
    published.keySet().removeIf(file -> file.startsWith(SimulatedRclone.ROOT + "tmp/"));
    return published;
  }

  private void checkMirror() throws IOException {
    Path store = directory.resolve("check");
    restore(store);
    try (Library library = Libraries.open(store)) {
      for (String image : reported) {
        if (library.removed(image).isEmpty()) {
          try (ByteSource disk = library.openDisk(ImageReference.parse(image), 0)) {
            assertThat(disk.read(0, (int) disk.size())).as(image).isEqualTo(content(image));
          }
        }
      }
    }
    checkCheckpoint();
    checked = published();
  }

  /** It may be behind, but never has a record that the mirror lacks. */
  private void checkCheckpoint() throws IOException {
    byte[] head = files.get(SimulatedRclone.ROOT + Checkpoint.HEAD);
    if (head != null) {
      Checkpoint checkpoint = Checkpoint.decode(head);
      int first = checkpoint.parts().isEmpty() ? 1 : checkpoint.parts().getLast().end();
      for (int number = first; number <= checkpoint.last(); number++) {
        assertThat(checkpoint.tail().file(number))
            .isEqualTo(files.get(SimulatedRclone.ROOT + RecordFile.key(number)));
      }
    }
  }

  private void restore(Path store) throws IOException {
    FileTrees.delete(store);
    assertThat(new MirrorRestore(remote(_ -> {}), store, Progress.none()).run().isDamaged())
        .isFalse();
  }

  private void copyOld() throws IOException {
    FileTrees.delete(other);
    try (Stream<Path> all = Files.walk(old)) {
      for (Path file : all.filter(each -> !each.endsWith("reserve")).toList()) {
        Files.copy(file, other.resolve(old.relativize(file)));
      }
    }
  }

  /** May change nothing, or only the packs, so that the two histories need not diverge. */
  private void change(Path store) throws IOException {
    if (random.nextBoolean()) {
      backUp(store);
    }
    if (random.nextBoolean()) {
      removeOne(store);
    }
    if (random.nextBoolean()) {
      collect(store, random.nextInt(3) == 0);
    }
  }

  private void backUp(Path store) throws IOException {
    String image = "vm" + ++backups;
    Path disk = Files.write(directory.resolve("disk"), content(image));
    try (Library library = Libraries.open(store)) {
      library.checkIn(CheckInRequest.of(disk, image), Progress.none());
    }
  }

  /**
   * Shares a chunk with other backups, so that gc rewrites packs and check-ins reuse freed data.
   */
  private static byte[] content(String image) {
    byte[] bytes = new byte[4 * 4096];
    byte[] shared = new byte[4096];
    new Random(image.hashCode()).nextBytes(bytes);
    new Random(image.hashCode() / 3).nextBytes(shared);
    System.arraycopy(shared, 0, bytes, 0, shared.length);
    return bytes;
  }

  private void removeOne(Path store) throws IOException {
    List<String> images = images(store).stream().filter(reported::contains).toList();
    if (images.size() > 1) {
      try (Library library = Libraries.open(store)) {
        library.remove(new ImageReference(images.get(random.nextInt(images.size())), 1), false);
      }
    }
  }

  /** With a reader, the packs stay condemned instead of being deleted. */
  private static void collect(Path store, boolean hasReader) throws IOException {
    try (Workspace reader = new Workspace(store);
        Library library = Libraries.open(store)) {
      if (hasReader) {
        reader.store();
      }
      library.gc(false, Progress.none());
    }
  }

  private static List<String> images(Path store) throws IOException {
    try (Library library = Libraries.open(store)) {
      return library.list().stream().map(ImageSummary::name).toList();
    }
  }
}
