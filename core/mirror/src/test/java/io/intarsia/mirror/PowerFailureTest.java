package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.mirror.FaultySession.Fault;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file server keeps uploads in its cache for a while, and loses them with its power. */
class PowerFailureTest {
  private static final Backend SERVER = new Backend(true, false, false, false, false, null);
  private static final Backend BUCKET = new Backend(false, false, true, false, false, null);

  @TempDir private Path directory;
  private final NavigableMap<String, byte[]> files = new TreeMap<>();
  private final List<String> requests = new ArrayList<>();
  private final Random random = new Random(1);
  private List<String> oldPacks = List.of();

  /** Leaves the store with new packs to upload, and old ones to delete from the mirror. */
  @BeforeEach
  void replaceAMirroredVersion() throws IOException {
    try (Library library = Libraries.create(store(), StoreOptions.ofChunkSize(4096))) {
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      checkIn(library);
      update(SERVER, Fault.NONE);
      oldPacks = packs();
      checkIn(library);
      library.remove(ImageReference.parse("vm@1"), false);
      library.gc(false, Progress.none());
    }
    requests.clear();
  }

  @Test
  void anUpdateWaitsBetweenItsUploadsAndItsDeletions() throws IOException {
    update(SERVER, Fault.NONE);

    assertThat(packs()).isNotEmpty().doesNotContainAnyElementsOf(oldPacks);
    assertThat(requests).containsOnlyOnce("pause");
    int pause = requests.indexOf("pause");
    assertThat(requests.subList(0, pause))
        .noneMatch(each -> each.matches("delete (packs|index)/.*"));
    assertThat(requests.subList(pause, requests.size()))
        .noneMatch(each -> each.matches("write (packs|index|records)/.*"));
  }

  @Test
  void uploadsThatAreLostDuringThePauseFailTheUpdateAndAreRepeated() throws IOException {
    Fault powerFailure =
        request -> {
          if (request.startsWith("pause")) {
            packs().stream()
                .filter(pack -> !oldPacks.contains(pack))
                .forEach(pack -> files.put(pack, new byte[0]));
          }
          return null;
        };
    assertThatThrownBy(() -> update(SERVER, powerFailure)).isInstanceOf(LibraryException.class);
    assertThat(packs()).containsAll(oldPacks);

    assertThat(update(SERVER, Fault.NONE).repaired()).isNotEmpty();
    for (String pack : packs()) {
      assertThat(store().resolve(pack.substring(SimulatedRclone.ROOT.length())))
          .hasBinaryContent(files.get(pack));
    }
  }

  @Test
  void anUpdateThatOnlyDeletesWaitsTooButAnIdleOneDoesNot() throws IOException {
    assertThatThrownBy(() -> update(SERVER, Fault.refusing("pause.*", "interrupted")))
        .hasMessage("interrupted");
    requests.clear();
    update(SERVER, Fault.NONE);
    assertThat(requests).containsOnlyOnce("pause");

    requests.clear();
    update(SERVER, Fault.NONE);
    assertThat(requests).doesNotContain("pause");
  }

  @Test
  void anObjectStoreNeedsNoPause() throws IOException {
    assertThat(update(BUCKET, Fault.NONE).deletedFiles()).isPositive();
    assertThat(requests).doesNotContain("pause");
  }

  private MirrorResult update(Backend backend, Fault fault) throws IOException {
    RemoteSession session =
        new FaultySession(
            new SimulatedRclone(files, backend.isBucket(), true, random, requests::add),
            backend,
            request -> {
              if (request.startsWith("pause")) {
                requests.add("pause");
              }
              return fault.before(request);
            });
    Remote remote =
        new Remote(new Rclone(Map.of(), Rclone.STALL), SimulatedRclone.ROOT, _ -> session);
    try (Workspace workspace = new Workspace(store())) {
      return new Mirror(workspace, remote, false, Progress.none()).update();
    }
  }

  private List<String> packs() {
    return Layout.select(files.keySet(), file -> file.startsWith(SimulatedRclone.ROOT + "packs/"));
  }

  private void checkIn(Library library) throws IOException {
    byte[] disk = new byte[8192];
    random.nextBytes(disk);
    library.checkIn(
        CheckInRequest.of(Files.write(directory.resolve("disk"), disk), "vm"), Progress.none());
  }

  private Path store() {
    return directory.resolve("store");
  }
}
