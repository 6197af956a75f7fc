package io.intarsia.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.library.live.MovedDisk;
import io.intarsia.library.live.OlderNodesException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.live.LiveService.DiscardRequest;
import io.intarsia.live.LiveService.TakeOverRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A VM with a cloned disk and one that was created empty, on the first of two hosts. */
class DiskGroupsTest {
  private static final List<String> DISKS = List.of("data", "root");
  private static final int BYTES = 20_480;

  @TempDir Path home = Path.of("");

  private SharedStore store;
  private LibraryServices first;
  private LibraryServices second;
  private LiveImages onFirst;
  private LiveImages onSecond;

  @BeforeEach
  void start() throws IOException {
    Path file = Files.write(home.resolve("disk"), new byte[BYTES]);
    store = new SharedStore(home, CheckInRequest.of(file, "web"));
    first = LibraryServices.of(store.open("first"));
    second = LibraryServices.of(store.open("second"));
    onFirst = new LiveImages(first);
    onSecond = new LiveImages(second);
    onFirst.create("root", new ImageReference("web", 1), null, null);
    onFirst.createEmpty("data", BYTES);
  }

  @AfterEach
  void stop() throws IOException {
    onFirst.close();
    onSecond.close();
    first.close();
    second.close();
  }

  private void group() throws IOException {
    first.liveRecords().group(first.liveRecords().list());
  }

  private void step(int number) throws IOException {
    for (String name : DISKS) {
      try (WritableDisk disk = onFirst.open(name)) {
        disk.write(0, new byte[] {(byte) number}, 0, 1);
      }
    }
  }

  private List<Integer> stepsOnSecond() throws IOException {
    List<Integer> steps = new ArrayList<>();
    for (String name : DISKS) {
      try (WritableDisk disk = onSecond.open(name)) {
        steps.add((int) disk.read(0, 1)[0]);
      }
    }
    return steps;
  }

  private List<List<String>> groups() throws IOException {
    return second.liveRecords().groups().stream()
        .map(group -> group.stream().map(LiveRecord::name).toList())
        .toList();
  }

  @Test
  void aManualCommitOfOneDiskAdvancesAll() throws IOException {
    group();
    step(1);
    try (WritableDisk _ = onFirst.open("data")) {
      onFirst.commit("data", "saved", null, Progress.none());
    }
    step(2);
    onFirst.commit("root", "web", null, Progress.none());
    step(3);
    store.loseHosts();

    onSecond.takeOver("root");

    assertThat(stepsOnSecond()).containsExactly(2, 2);
    assertThat(onSecond.find("root").base()).isEqualTo("web@2");
    try (ByteSource saved = second.openDisk(new ImageReference("saved", 1), 0)) {
      assertThat(saved.read(0, 1)).containsExactly(1);
    }
  }

  @Test
  void aManualCommitRespectsAVmThatIsNotRecordedYet() throws IOException {
    onFirst.observe(() -> List.of(Set.copyOf(DISKS)));
    step(1);
    onFirst.commit("root", null, null, Progress.none());
    assertThat(onFirst.find("data").writtenBytes()).isZero();
  }

  @Test
  void anAutomaticCommitIncludesAClosedDisk() throws IOException {
    group();
    step(1);
    onFirst.commitPrivately(List.of("root"));
    onSecond.takeOver(new TakeOverRequest("data", /* force= */ true));
    assertThat(stepsOnSecond()).containsExactly(1, 1);
  }

  @Test
  void aTakeoverMovesAllDisksAndMayNameEach() throws IOException {
    group();
    step(1);
    store.loseHosts();

    onSecond.takeOver("data");
    onSecond.takeOver("root");

    assertThat(stepsOnSecond()).containsExactly(0, 0);
    assertThat(groups()).containsExactly(List.of("data-first", "root-first"), DISKS);
  }

  @Test
  void noDiskMovesUnlessAllCan() throws IOException {
    group();
    try (WritableDisk _ = onFirst.open("root")) {
      assertThatThrownBy(() -> onSecond.takeOver(new TakeOverRequest("data", /* force= */ true)))
          .hasMessageContaining("is open");
    }
    List<MovedDisk> part = List.of(new MovedDisk(second.liveRecords().find("root"), 0));
    assertThatThrownBy(() -> new Moves(second).moveHere(part, Move.HAND_OVER, () -> {}))
        .hasMessageContaining("without the other disks");
    assertThat(onSecond.listHere()).isEmpty();
  }

  @Test
  void discardingOneDiskOfADeadHostLeavesTheOthers() throws IOException {
    group();
    step(1);
    store.loseHosts();
    onSecond.discard(new DiscardRequest("root", /* force= */ true));
    assertThat(onFirst.listHere())
        .extracting(LiveImage::name)
        .containsExactly("data", "root-first");
    assertThat(onSecond.listHere()).isEmpty();
  }

  @Test
  void otherHostsKnowTheSize() throws IOException {
    onFirst.resize("root", 2 * BYTES);
    assertThat(onSecond.find("root").virtualBytes()).isEqualTo(2 * BYTES);
    assertThatThrownBy(() -> onFirst.resize("root", 2 * BYTES)).hasMessageContaining("already");
    onSecond.takeOver(new TakeOverRequest("root", /* force= */ true));
    assertThat(onSecond.find("root").virtualBytes()).isEqualTo(2 * BYTES);
  }

  @Test
  void olderNodesGetVersionsWithoutATrustWhichStayUntrusted() throws IOException {
    store.olderNodes = List.of("third:8471");
    var guest = VersionTrust.of(VersionTrust.Source.GUEST);
    first.checkIn(
        CheckInRequest.builder("vm").file(home.resolve("disk")).trust(guest).build(),
        Progress.none());

    // Only a record without a trust has this note.
    VersionDetails version = second.show(new ImageReference("vm", 1));
    assertThat(version.notes()).containsExactly(VersionRecord.TRUST_OMITTED);
    assertThat(version.trust()).isEqualTo(VersionTrust.UNKNOWN);
  }

  @Test
  void olderNodesGetNoTaggedFields() throws IOException {
    VersionRecord plain = VersionRecord.of(new CatalogChange.ImageDescribed(1, "text"));
    TaggedFields ignorable = new TaggedFields("{\"a\":1}");
    try (Workspace workspace = store.workspace("first")) {
      for (List<String> older : List.of(List.<String>of(), List.of("third:8471"))) {
        store.olderNodes = older;
        workspace.commit(null, _ -> plain.with(ignorable));
        byte[] written = workspace.records().read(workspace.records().last());
        assertThat(VersionRecordCodec.decode(written).fields())
            .isEqualTo(older.isEmpty() ? ignorable : TaggedFields.NONE);
      }
      TaggedFields required = new TaggedFields("{\"!b\":1}");
      assertThatThrownBy(() -> workspace.commit(null, _ -> plain.with(required)))
          .hasMessageContainingAll("field 'b'", "third:8471");
    }
  }

  @Test
  void olderNodesGetNoRecordThatTheyCannotRead() throws IOException {
    store.olderNodes = List.of("third:8471");
    assertThatThrownBy(this::group)
        .isInstanceOf(OlderNodesException.class)
        .hasMessageContaining("third:8471");
    onFirst.resize("root", 2 * BYTES);
    List<MovedDisk> disks =
        second.liveRecords().list().stream().map(live -> new MovedDisk(live, 0)).toList();

    new Moves(second).moveHere(disks, Move.COMMITTED, () -> {});

    assertThat(onSecond.find("root").virtualBytes()).isEqualTo(2 * BYTES);
    assertThat(groups()).isEmpty();
    assertThat(first.liveRecords().find("root-first").virtualBytes()).isEqualTo(BYTES);
  }
}
