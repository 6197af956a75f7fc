package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoAction;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.CopiedBackups;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backups count as off-site after the updates of a mirror. */
class MirrorContentsTest {
  @TempDir private Path home;
  private final Random random = new Random(1);
  private final TreeMap<String, byte[]> files = new TreeMap<>();
  private LocalServices library;

  @BeforeEach
  void mirrorOneBackup() throws IOException {
    library = LocalServices.of(Libraries.create(home.resolve("store"), 1 << 16));
    backUp();
    update(() -> {});
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  @Test
  void changesDuringTheUploadDoNotCount() throws IOException {
    backUp();
    library.remove(new ImageReference("web", 1), false);
    update(() -> {
      backUp();
      library.recovery().undelete(new ImageReference("web", 1), Progress.none());
      library.remove(new ImageReference("web", 2), false);
    });
    assertThat(copy().versions()).containsExactly("web@2");
    assertThat(newest(library).version()).isEqualTo(2);
    update(() -> {});
    assertThat(copy().versions()).containsExactly("web@1", "web@3");
  }

  @Test
  void anOlderDiskOrAMissingOneHoldsLess() throws IOException {
    Map<String, byte[]> olderDisk = Map.copyOf(files);
    backUp();
    update(() -> {});
    files.clear();
    files.putAll(olderDisk);
    List<String> meanwhile = new ArrayList<>();
    update(() -> meanwhile.addAll(copy().versions()));
    assertThat(meanwhile).containsExactly("web@1");

    files.clear();
    assertThatThrownBy(() -> update(() -> {})).hasMessageContaining("is gone");
    assertThat(copy().versions()).isEmpty();
    assertThat(copy().isExact()).isFalse();
  }

  @Test
  void aMirrorThatDisappearsDuringTheUploadDoesNotCount() throws IOException {
    assertLostBy(files::clear, "disappeared during the update");
  }

  @Test
  void aMirrorThatIsTakenOverDuringTheUploadDoesNotCount() throws IOException {
    assertLostBy(() -> files.keySet().removeIf(file -> file.endsWith(".claim")), "another store");
  }

  @Test
  void theListingAfterALargeUploadRevealsLostPacks() throws IOException {
    for (int i = 0; i < Remote.MAX_LOOKUPS; i++) {
      library.describe("web", "change " + i);
    }
    assertLostBy(
        () -> files.keySet().removeIf(file -> file.contains("/packs/")), "disappeared from");
    update(() -> {});
    assertThat(copy().versions()).containsExactly("web@1", "web@2");
  }

  @Test
  void aMirrorWhoseLostPacksCannotBeReplacedDoesNotCount() throws IOException {
    files.keySet().removeIf(file -> file.contains("/packs/"));
    assertLostBy(
        () -> {
          throw new LibraryException("over quota");
        },
        "over quota");
  }

  private void assertLostBy(IoAction duringUpload, String cause) throws IOException {
    backUp();
    assertThatThrownBy(() -> update(duringUpload)).hasMessageContaining(cause);
    assertThat(copy().versions()).isEmpty();
    assertThat(copy().isExact()).isFalse();
  }

  @Test
  void aDamagedStoreKeepsItsCopiesButAddsNoIncompleteOne() throws IOException {
    backUp();
    try (Stream<Path> packs = Files.walk(library.directory().resolve("packs"))) {
      for (Path pack : packs.filter(each -> each.toFile().length() > 1 << 18).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        Arrays.fill(bytes, 4096, 200_000, (byte) 0);
        Files.write(pack, bytes);
      }
    }
    update(() -> {});
    assertThat(copy().versions()).containsExactly("web@1");
  }

  @Test
  void theStatusOfAnOlderReleaseProvesNothing() throws IOException {
    try (Stream<Path> all = Files.list(library.directory().resolve("mirrors"))) {
      for (Path file : all.toList()) {
        Files.writeString(file, Files.readString(file).replaceFirst("contents=.*", ""));
      }
    }
    assertThat(library.backups().mirrors().getFirst().updated()).isNotNull();
    assertThat(copy().versions()).isEmpty();
    assertThat(copy().isExact()).isFalse();
  }

  @Test
  void usersSeeOnlyTheirOwnCopiesAndNoAddress() throws IOException {
    try (Library user = Libraries.forUser(library, new Principal("user.test", Set.of(), false))) {
      LibraryServices.of(user).backups().recordCopies("web", "/forged", List.of(1));
      assertThat(library.backups().copies()).hasSize(1);
      assertThat(LibraryServices.of(user).backups().copies()).isEmpty();
      library.setOwner("web", "user.test");
      assertThat(newest(user).detail()).isEqualTo("mirror");
    }
  }

  private CopiedBackups copy() throws IOException {
    return library.backups().copies().getFirst();
  }

  private static BackupCheck newest(Library library) throws IOException {
    return Objects.requireNonNull(
        LibraryServices.of(library).backups().list().getFirst().check(BackupCheck.Kind.OFFSITE));
  }

  private void backUp() throws IOException {
    byte[] bytes = new byte[1 << 18];
    random.nextBytes(bytes);
    Path disk = Files.write(home.resolve("disk"), bytes);
    int version = library.checkIn(CheckInRequest.of(disk, "web"), Progress.none()).version();
    library
        .backups()
        .report(
            new BackupAttempt(
                "web",
                new UUID(0, 1).toString(),
                "kvm1",
                "web",
                version,
                null,
                List.of(),
                null,
                0,
                0));
  }

  private void update(IoAction duringUpload) throws IOException {
    Progress progress =
        new Progress() {
          @Override
          public void begin(String what, long totalBytes) {
            try {
              if (what.equals("uploading")) {
                duringUpload.run();
              }
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }

          @Override
          public void advance(long bytes) {}

          @Override
          public void end() {}
        };
    Remote remote = new SimulatedRclone(files, true, true, random, _ -> {}).remote();
    try (Workspace workspace = new Workspace(library.directory())) {
      new Mirror(workspace, remote, false, progress).update();
    }
  }
}
