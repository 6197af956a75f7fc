package io.intarsia.cli.command.organize;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Run;
import io.intarsia.store.RecordLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image 'web' has four versions. */
class ProtectTest {
  @TempDir Path home;

  @BeforeEach
  void checkIn() throws IOException {
    for (int number = 1; number <= 4; number++) {
      Path disk = Files.writeString(home.resolve("disk"), "version " + number);
      Run.good(home, "checkin", disk.toString(), "web");
    }
  }

  private List<String> versions(String... args) {
    return Run.json(home, args)
        .valueStream()
        .map(each -> each.get("version").asInt() + (each.get("protected").asBoolean() ? "p" : ""))
        .toList();
  }

  @Test
  void nothingRemovesAProtectedVersion() {
    Run.good(home, "protect", "web@1", "web@3");
    Run.good(home, "rename", "web", "www");
    Run.good(home, "rebuild", "catalog");
    for (String words : List.of("www@3", "www@3 --purge", "www@3 --dry-run", "www --all")) {
      Run refused = Run.at(home, ("remove " + words).split(" ", -1));
      assertThat(refused.status()).as(words).isOne();
      assertThat(refused.err()).contains("is protected", "intarsia unprotect www@");
    }
    assertThat(versions("versions", "www")).containsExactly("1p", "2", "3p", "4");

    Run.good(home, "remove", "www", "--keep-last", "1");
    Run.good(home, "expire", "--keep-daily", "1");
    assertThat(versions("versions", "www")).containsExactly("1p", "3p", "4");
    assertThat(Run.good(home, "versions", "www").text()).contains("(protected)");
    assertThat(Run.good(home, "checkout", "www@1", "-").text()).startsWith("version 1");

    Run.good(home, "unprotect", "www@1");
    assertThat(Run.good(home, "expire", "--keep-daily", "1").text()).contains("removed www@1");
    assertThat(versions("versions", "www")).containsExactly("3p", "4");
    Run.good(home, "verify");
  }

  @Test
  void protectsTheValidVersionsEvenIfOneIsUnknown() {
    assertThat(Run.at(home, "protect", "web").status()).isEqualTo(2);
    assertThat(Run.at(home, "protect", "web@9", "web@2").status()).isOne();
    assertThat(versions("versions", "web")).containsExactly("1", "2p", "3", "4");
  }

  @Test
  void onlyProtectionNeedsTheNewRecordFormat() throws IOException {
    Run.good(home, "unprotect", "web@1");
    Run.good(home, "remove", "web", "--keep-last", "3");
    assertThat(formatOfLastRecord()).isEqualTo(RecordLog.AUTHORED_VERSION);
    Run.good(home, "protect", "web@2");
    assertThat(formatOfLastRecord()).isEqualTo(8);
  }

  private int formatOfLastRecord() throws IOException {
    try (Stream<Path> records = Files.list(home.resolve(".intarsia/records"))) {
      return Files.readAllBytes(records.sorted().toList().getLast())[8];
    }
  }

  @Test
  void pushPropagatesProtectionButNotItsRemoval() {
    String replica = home.resolve("far").toString();
    Run.good(home, "--store", replica, "init");
    Run.good(home, "protect", "web@2");
    Run.good(home, "push", "--all", replica);
    Run.good(home, "unprotect", "web@2");
    Run.good(home, "push", "--all", replica);
    assertThat(versions("--store", replica, "versions", "web"))
        .containsExactly("1", "2p", "3", "4");
  }
}
