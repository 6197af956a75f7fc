package io.intarsia.library.rights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class UnreleasedVersionsTest {
  private static final Principal READER = new Principal("reader.test", Set.of(), false);

  @TempDir Path directory;
  private final Random bytes = new Random(1);
  private Library owner;
  private Library reader;

  @BeforeEach
  void createStore() throws IOException {
    owner = Libraries.create(directory.resolve("store"), StoreOptions.ofChunkSize(4096));
    reader = LocalServices.of(owner).forUser(READER);
    add("web", false);
    grant("web", AccessRight.READ);
  }

  @AfterEach
  void close() throws IOException {
    reader.close();
    owner.close();
  }

  private void grant(String image, AccessRight right) throws IOException {
    owner.changeAccess(image, List.of(new AccessGrant(READER.name(), right)));
  }

  private CheckInRequest.Builder request(String image) throws IOException {
    byte[] disk = new byte[4096];
    bytes.nextBytes(disk);
    return CheckInRequest.builder(image).file(Files.write(directory.resolve("disk"), disk));
  }

  private ImageReference add(String image, boolean isHeld) throws IOException {
    CheckInRequest request = request(image).keepDefault(isHeld).build();
    return new ImageReference(image, owner.checkIn(request, Progress.none()).version());
  }

  private void reject(ImageReference version) throws IOException {
    LibraryServices.of(owner)
        .releases()
        .record(version, VersionStatus.of(ReleaseState.REJECTED, "broken"));
  }

  private List<Integer> seen() throws IOException {
    return reader.versions("web").stream().map(VersionSummary::version).toList();
  }

  @Test
  void aReaderGetsNeitherDataNorFacts() throws IOException {
    ImageReference candidate = add("web", true);
    ImageReference rejected = add("web", true);
    reject(rejected);
    add("draft", true);
    grant("draft", AccessRight.READ);
    try (Library copy =
        Libraries.create(directory.resolve("copy"), StoreOptions.ofChunkSize(4096))) {
      PushVersion pull =
          new PushVersion(
              LibraryServices.of(reader).transfer(),
              LibraryServices.of(copy).transfer(),
              Progress.none());
      for (ImageReference version : List.of(candidate, rejected, ImageReference.parse("draft"))) {
        String id = owner.show(version).summary().id();
        for (ThrowingCallable attempt :
            List.<ThrowingCallable>of(
                () -> reader.show(version),
                () -> reader.show(ImageReference.parse(id)),
                () -> reader.openDisk(version, 0),
                () -> reader.openDisk(id, 0),
                () -> clone(version),
                () -> pull.run(version, null),
                () -> derive(version))) {
          assertThatThrownBy(attempt).isInstanceOf(NoSuchVersionException.class);
        }
      }
    }
    assertThat(reader.list()).extracting(ImageSummary::name).containsExactly("web");
    assertThat(reader.show(ImageReference.parse("web@latest")).summary().version()).isEqualTo(1);
    assertThat(reader.provenance(ImageReference.parse("web")).derived()).isEmpty();
    owner.remove(rejected, false);
    assertThat(reader.removed("web")).isEmpty();
    assertThat(reader.log(null, null)).extracting(LogEntry::version).containsOnly(null, 1L);

    grant("web", AccessRight.WRITE);
    assertThat(seen()).containsExactly(1, 2);
  }

  private void clone(ImageReference version) throws IOException {
    LibraryServices.of(reader).liveRecords().create("vm", version, null, null, (_, _, _) -> {});
  }

  private void derive(ImageReference version) throws IOException {
    reader.checkIn(request("mine").derivedFrom(version).build(), Progress.none());
  }

  @Test
  void aReaderKeepsTheBasesOfTheirOwnImages() throws IOException {
    grant("web", AccessRight.WRITE);
    clone(add("web", true));
    derive(add("web", true));
    owner.checkIn(request("other").derivedFrom(add("web", true)).build(), Progress.none());
    grant("other", AccessRight.READ);
    grant("web", AccessRight.READ);
    assertThat(seen()).containsExactly(1, 2, 3);
    assertThat(reader.image("web").versions()).isEqualTo(3);
    assertThat(reader.ancestors(ImageReference.parse("mine")).getFirst()).hasToString("web@3");

    owner.remove(ImageReference.parse("mine@1"), false);
    assertThat(seen()).containsExactly(1, 2);
  }

  @Test
  void listsFollowEveryChangeOfState() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    for (int step = 0; step < 60; step++) {
      List<VersionSummary> all = owner.versions("web");
      VersionSummary any = all.get(random.nextInt(all.size()));
      ImageReference version = new ImageReference("web", any.version());
      switch (random.nextInt(6)) {
        case 0, 1 -> add("web", random.nextBoolean());
        case 2 -> reject(version);
        case 3 -> owner.setDefault("web", any.version());
        case 4 -> owner.unsetDefault("web");
        default -> {
          if (!any.isDefault()) {
            owner.remove(version, false);
          }
        }
      }
      List<Integer> expected =
          owner.versions("web").stream()
              .filter(each -> !each.status().state().wasNeverReleased())
              .map(VersionSummary::version)
              .toList();
      assertThat(seen()).as("step " + step).isEqualTo(expected);
      assertThat(reader.list().getFirst().versions()).isEqualTo(expected.size());
      assertThat(reader.show(ImageReference.parse("web@latest")).summary().version())
          .isEqualTo(expected.getLast());
    }
  }

  @Test
  void theCostOfAListDoesNotGrowWithTheHistory() throws IOException {
    try (Workspace workspace = new Workspace(directory.resolve("store"))) {
      rowsAfterANewCandidate(workspace);
      int young = rowsAfterANewCandidate(workspace);
      for (int i = 0; i < 10; i++) {
        add("web", false);
      }
      rowsAfterANewCandidate(workspace);
      assertThat(rowsAfterANewCandidate(workspace)).isEqualTo(young);
    }
  }

  /** Counts the catalog's results for the reader's view, and then releases the candidate. */
  private int rowsAfterANewCandidate(Workspace workspace) throws IOException {
    add("web", true);
    AtomicInteger rows = new AtomicInteger();
    Catalog real = workspace.catalog();
    Catalog counting =
        (Catalog)
            Proxy.newProxyInstance(
                Catalog.class.getClassLoader(),
                new Class<?>[] {Catalog.class},
                (_, method, arguments) -> {
                  Object result = method.invoke(real, arguments);
                  rows.addAndGet(result instanceof List<?> list ? list.size() : 1);
                  return result;
                });
    Image image = Objects.requireNonNull(real.image("web"));
    assertThat(workspace.readable(counting).forUser(READER).view(image))
        .hasFieldOrPropertyWithValue("versionCount", image.versionCount() - 1);
    owner.unsetDefault("web");
    return rows.get();
  }
}
