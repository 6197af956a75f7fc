package io.intarsia.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostStoresTest {
  private static final Path USER_STORE = Path.of("/home/anna.test/.intarsia");
  private static final String SOCKET = "run/intarsia/socket";
  private static final String TIMER =
      "etc/systemd/system/timers.target.wants/intarsia-backup.timer";

  @TempDir Path root;
  private @Nullable DefaultStore configured;

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private @Nullable String warning(Object used) {
    return new HostStores(root, configured).warning(Path.of(used.toString()));
  }

  @Test
  void doesNotWarnAboutUnusedServices() throws IOException {
    write("etc/intarsia/nightly.toml", "#store = '/srv/a'\n[vm.db]\nstore = '/srv/b'\n");
    write("etc/default/intarsia-backup", "#INTARSIA_STORE=/var/lib/intarsia\nINTARSIA_STORE=\n");
    write("etc/default/intarsia", "\0\0\0");

    assertThat(warning(USER_STORE)).isNull();
  }

  @Test
  void namesEachOtherStoreOnceWithItsUsers() throws IOException {
    configured = new DefaultStore(Path.of("/srv/images"), "config.toml");
    write(SOCKET, "");
    write("etc/intarsia/nightly.toml", "store = 'https://vault.example.org'  # off-site\n");

    assertThat(warning(USER_STORE))
        .startsWith(
            "using the store %s, but the store of config.toml and the service is unix:%s, and the store of the nightly job is https://vault.example.org;"
                .formatted(USER_STORE, root.resolve(SOCKET)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TIMER,
        "etc/systemd/system/multi-user.target.wants/intarsia.service",
        "var/lib/intarsia/store"
      })
  void findsTheDefaultStoreOfServicesThatAreNotRunning(String marker) throws IOException {
    write(marker, "");

    assertThat(warning(USER_STORE)).contains(" is " + root.resolve("var/lib/intarsia") + ";");
  }

  @ParameterizedTest
  @ValueSource(strings = {"etc/default/intarsia", "etc/default/intarsia-backup"})
  void acceptsBomCrlfAndQuotesInEnvironmentFiles(String file) throws IOException {
    write(file, "\uFEFFINTARSIA_STORE=/old\r\n INTARSIA_STORE = \"/srv/my images\" # new \r\n");

    assertThat(warning(USER_STORE)).contains(" is /srv/my images;");
    assertThat(warning("/srv/my images/")).isNull();
  }

  @Test
  void recognizesAliasesOfTheServiceStore() throws IOException {
    write("var/lib/private/intarsia/store", "");
    Files.createSymbolicLink(root.resolve("var/lib/intarsia"), Path.of("private/intarsia"));
    write(SOCKET, "");
    write(TIMER, "");

    assertThat(warning(root.resolve("var/lib/private/intarsia"))).isNull();
    assertThat(warning("unix:" + root.resolve(SOCKET))).isNull();
    assertThat(warning("http://127.0.0.1:8470/")).isNull();
    assertThat(warning("https://images.example.org")).contains("the service and the nightly job");
    configured = new DefaultStore(Path.of("https://images.example.org"), "config.toml");
    assertThat(warning("https://images.example.org")).isNull();
  }

  @Test
  void expectsTheStoreOfTheNightlyJobWhileItsDiskIsMissing() throws IOException {
    write("etc/intarsia/nightly.toml", "store = '%s/unmounted'".formatted(root));
    assertThat(new HostStores(root, null).expectedJobStore())
        .extracting(DefaultStore::location)
        .isEqualTo(root.resolve("unmounted"));
  }

  @Test
  void offersTheKeyOfTheNightlyJobOnlyForItsStore() throws IOException {
    HostStores host = new HostStores(root, null);
    Path store = root.resolve("var/lib/intarsia");
    write("key", "secret");
    write("etc/intarsia/nightly.toml", "key-file = '%s/key'".formatted(root));
    assertThat(host.expectedJobStore()).isNull();

    write("var/lib/intarsia/store", "");

    assertThat(host.expectedJobStore()).extracting(DefaultStore::location).isEqualTo(store);
    assertThat(host.jobKeyFile(store)).isEqualTo(root.resolve("key"));
    assertThat(host.jobKeyFile(USER_STORE)).isNull();
  }
}
