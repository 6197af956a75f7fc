package io.intarsia.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSettingsTest {
  @TempDir Path directory = Path.of("");
  private final List<String> messages = new ArrayList<>();

  private ClusterSettings read(String url, String localEntries) throws IOException {
    Path file = directory.resolve("cluster.toml");
    Files.writeString(
        file,
        """
        [s3]
        bucket = "images"
        access-key = "key"
        secret-key = "secret"
        [database]
        url = "%s"
        user = "intarsia"
        password = "word"
        [local]
        %s
        """
            .formatted(url, localEntries));
    return ClusterSettings.read(file, Map.of(), messages::add);
  }

  @Test
  void warnsAboutUnknownSettings() throws IOException {
    read("postgresql://host/images", "cache-size = \"2GiB\"");
    assertThat(messages).isEmpty();
    read("postgresql://host/images", "direktory = \"/var/lib/intarsia\"");
    assertThat(messages).singleElement().asString().contains("unknown setting local.direktory");
  }

  @Test
  void keepsNewDataOutOfConfigurationDirectories() throws IOException {
    assertThat(ClusterSettings.defaultDirectory(Path.of("/etc/intarsia/new.toml")))
        .hasToString("/var/lib/intarsia-local/intarsia/new.local");
    Path file = directory.resolve(".config/intarsia/cluster.toml");
    assertThat(ClusterSettings.defaultDirectory(file))
        .isEqualTo(directory.resolve(".local/state/intarsia/cluster.local"));
    Path existing = Files.createDirectories(file.resolveSibling("cluster.local"));
    assertThat(ClusterSettings.defaultDirectory(file)).isEqualTo(existing);
  }

  @Test
  void acceptsOnlyPostgresqlUrls() throws IOException {
    assertThat(read("postgres://one,two:5433/images?ssl=true", "").database())
        .isEqualTo("jdbc:postgresql://one,two:5433/images?ssl=true");
    assertThat(read("jdbc:postgresql:images", "").database()).isEqualTo("jdbc:postgresql:images");
    for (String url : List.of("postgresql://host", "mysql://host/images", "host/images")) {
      assertThatThrownBy(() -> read(url, ""))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("postgresql://HOST/DATABASE");
    }
  }

  @Test
  void requiresTlsByDefaultUnlessAllServersAreLocal() throws IOException {
    for (String hosts : List.of("db", "10.0.0.5:5432", "localhost,db", "127.0.0.1.example.org")) {
      String url = "postgresql://" + hosts + "/images";
      assertThat(read(url, "").database()).isEqualTo("jdbc:" + url + "?sslmode=require");
      assertThat(read(url + "?sslmode=prefer", "").database())
          .isEqualTo("jdbc:" + url + "?sslmode=prefer");
    }
    String local = "postgresql://localhost,127.0.0.2:5433,[::1]/images";
    assertThat(read(local, "").database()).isEqualTo("jdbc:" + local);
  }

  @Test
  void usesPathStyleForCustomEndpointUnlessDisabled() throws IOException {
    Path file = directory.resolve("cluster.toml");
    String customEndpoint = ", endpoint = \"https://s3.example.org\"";
    for (String entries : List.of("", customEndpoint, customEndpoint + ", path-style = false")) {
      Files.writeString(
          file,
          """
          s3 = { bucket = "images", access-key = "a", secret-key = "b"%s }
          database = { url = "postgresql://host/images", user = "a", password = "b" }
          """
              .formatted(entries));
      assertThat(ClusterSettings.read(file, Map.of(), messages::add).pathStyle())
          .isEqualTo(entries.equals(customEndpoint));
    }
    assertThat(messages).isEmpty();
  }

  /** Follows the conventions of PostgreSQL's own clients. */
  @Test
  void readsCredentialsFromUrlBeforeEnvironment() throws IOException {
    Path file = directory.resolve("cluster.toml");
    String text =
        """
        s3 = { bucket = "images", access-key = "key", secret-key = "secret" }
        database.url = "%s"
        """;
    Map<String, String> environment = Map.of("PGUSER", "other", "PGPASSWORD", "other");
    for (String url :
        List.of(
            "postgresql://anna:p%40s%2Fs+@one,two:5433/images?ssl=true",
            "postgres://anna:p@s%2Fs+@one,two:5433/images?ssl=true",
            "postgresql://one,two:5433/images?user=anna&ssl=true&password=p%40s%2Fs+")) {
      Files.write(file, ("\uFEFF" + text.formatted(url)).getBytes(StandardCharsets.UTF_8));
      ClusterSettings read = ClusterSettings.read(file, environment, messages::add);
      assertThat(read.database()).isEqualTo("jdbc:postgresql://one,two:5433/images?ssl=true");
      assertThat(List.of(read.user(), read.password())).containsExactly("anna", "p@s/s+");
    }
    Files.writeString(file, text.formatted("postgresql://host/images"));
    assertThat(ClusterSettings.read(file, environment, messages::add).user()).isEqualTo("other");
  }

  @Test
  void errorsDoNotRevealPassword() {
    for (String url :
        List.of(
            "postgresql://anna:hun/ter2@host/images",
            "postgresql://anna:ter2%@host/images",
            "postgresql://host/images\"\npassword = ter2 \"",
            "postgresql://host/images\"\npassword = \"\\ter2")) {
      assertThatThrownBy(() -> read(url, ""))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("cluster.toml")
          .hasMessageNotContaining("ter2");
    }
  }
}
