package io.intarsia.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Waits;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.TestDatabase;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins, TLS and timeouts against PostgreSQL. */
@Tag("daemon")
class DatabaseTest {
  private static final String VERSION =
      "select coalesce(version, 'plain') from pg_stat_ssl where pid = pg_backend_pid()";

  private static TestDatabase server;
  private static String url;
  private static Path data;

  @TempDir Path home;
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    server = new TestDatabase();
    url = server.create();
    try (Connection admin = connect("")) {
      data = Path.of(text(admin, "show data_directory"));
      String setup =
          """
          for name in server:127.0.0.1 client:certified; do
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name#*:} -keyout ${name%:*}.key -out ${name%:*}.crt
          done
          chown --reference=. server.key
          printf '%s\\n' 'hostssl all certified all cert' 'host all intarsia all trust' 'host all all all scram-sha-256' >pg_hba.conf
          printf '%s\\n' ssl=on "ssl_ca_file='client.crt'" password_encryption=scram-sha-256 >>postgresql.conf
          """;
      assertThat(new ProcessBuilder("sh", "-ec", setup).directory(data.toFile()).start().waitFor())
          .isZero();
      text(admin, "select pg_reload_conf()");
      while (!text(admin, "show ssl").equals("on")) {
        Thread.onSpinWait();
      }
      Statements.update(
          admin,
          "create user certified; create user anna password 'word'; create user bert password"
              + " 'new'; create table intarsia_rows as select generate_series(1, 2) id");
    }
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  private static Connection connect(String options) throws SQLException {
    return DriverManager.getConnection(url + options, "intarsia", "");
  }

  private static String text(Connection connection, String sql) throws SQLException {
    return Statements.query(connection, sql, row -> row.getString(1)).getFirst();
  }

  private ClusterSettings settings(String address, Map<String, String> environment)
      throws IOException {
    String text =
        "s3 = {bucket = 'b', access-key = 'a', secret-key = 's'}\n"
            + "local.timeout = 3\n"
            + "database.url = '"
            + address
            + "'";
    return ClusterSettings.read(
        Files.writeString(home.resolve("cluster.toml"), text), environment, warnings::add);
  }

  private Map<String, String> environment(String variables) {
    Map<String, String> all =
        new HashMap<>(Map.of("HOME", home.toString(), "PGUSER", "anna", "PGPASSWORD", "word"));
    Pattern.compile("(\\w+)=(\\S+)")
        .matcher(variables.replace("~", data.toString()))
        .results()
        .forEach(pair -> all.put(pair.group(1), pair.group(2)));
    return all;
  }

  /** Connects without the pool, which would take seconds to report a refusal. */
  private String outcome(String address, Map<String, String> environment) throws IOException {
    ClusterSettings settings = settings(address, environment);
    try (Connection connection =
        DriverManager.getConnection(settings.database(), settings.user(), settings.password())) {
      return text(connection, VERSION);
    } catch (SQLException e) {
      return DatabaseErrors.translate(new SQLTransientConnectionException("", e.getSQLState(), e))
              .isRefusal()
          ? "refused"
          : e.toString();
    }
  }

  private void assertAgreesWithPsql(String address, String variables, String expected)
      throws Exception {
    assertThat(outcome(address, environment(variables))).isEqualTo(expected);
    ProcessBuilder builder =
        new ProcessBuilder(
            TestDatabase.binDirectory().resolve("psql").toString(),
            "-XwAtc",
            VERSION,
            address.replace("jdbc:", ""));
    builder.environment().putAll(environment(variables));
    Process psql = builder.start();
    assertThat(Objects.requireNonNullElse(psql.inputReader().readLine(), "refused"))
        .as("psql")
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          '', '', TLSv1.3
          '', PGSSLMODE=disable, plain
          sslmode=require, PGSSLMODE=disable, TLSv1.3
          '', PGSSLMODE=verify-ca, refused
          sslmode=verify-full, PGSSLROOTCERT=~/server.crt, TLSv1.3
          sslmode=verify-full&host=localhost, PGSSLROOTCERT=~/server.crt, refused
          sslmode=require&sslrootcert=~/client.crt, '', refused
          sslrootcert=~/client.crt, PGREQUIRESSL=1, refused
          channel_binding=require, '', TLSv1.3
          channel_binding=require, PGUSER=intarsia, refused
          sslmode=disable, PGCHANNELBINDING=require, refused
          ssl_max_protocol_version=TLSv1.2, '', TLSv1.2
          ssl_min_protocol_version=TLSv1.3, PGSSLMAXPROTOCOLVERSION=TLSv1.2, refused
          sslcert=~/client.crt, PGUSER=certified PGSSLKEY=~/client.key, TLSv1.3
          sslmode=require, PGUSER=certified, refused
          '', PGPASSWORD=wrong, refused
          """)
  void obeysTlsSettingsAsPsqlDoes(String options, String variables, String expected)
      throws Exception {
    assertAgreesWithPsql(url + "?" + options.replace("~", data.toString()), variables, expected);
  }

  @Test
  void usesTheDefaultFilesOfLibpq() throws Exception {
    Path files = Files.createDirectory(home.resolve(".postgresql"));
    Files.copy(data.resolve("client.crt"), files.resolve("postgresql.crt"));
    Files.copy(data.resolve("client.key"), files.resolve("postgresql.key"));
    assertAgreesWithPsql(url, "PGUSER=certified", "TLSv1.3");
    assertThat(outcome(url, environment("PGUSER=certified PGSSLCERTMODE=disable")))
        .isEqualTo("refused");
    assertThat(outcome(url, environment("PGSSLCERTMODE=disable"))).isEqualTo("TLSv1.3");
    Files.copy(data.resolve("client.crt"), files.resolve("root.crt"));
    assertAgreesWithPsql(url, "PGSSLMODE=require", "refused");
    Files.createFile(files.resolve("root.crl"));
    assertThatThrownBy(() -> settings(url, environment("PGSSLMODE=require")))
        .hasMessageContaining("root.crl");
  }

  /** The installed psql may be too old for these. */
  @ParameterizedTest
  @CsvSource({
    "sslrootcert=system, SSL_CERT_FILE=~/server.crt, TLSv1.3",
    "sslrootcert=system, SSL_CERT_FILE=~/client.crt, refused",
    "require_auth=scram-sha-256, '', TLSv1.3",
    "require_auth=md5, '', refused",
    "ssl=true, PGSSLMODE=disable, refused"
  })
  void obeysNewerSettings(String options, String variables, String expected) throws IOException {
    assertThat(outcome(url + "?" + options, environment(variables))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "sslcrl=x, '', sslcrl",
    "'', PGSSLCRLDIR=x, PGSSLCRLDIR",
    "'', PGSERVICE=x, PGSERVICE",
    "gssencmode=require, '', gssencmode",
    "sslMode=require, '', sslMode",
    "sslmode=required, '', verify-full",
    "sslrootcert=system, PGSSLMODE=require, verify-full",
    "sslnegotiation=direct, '', sslmode=require",
    "host=/nowhere, '', Unix socket"
  })
  void refusesWhatItCannotObey(String options, String variables, String message) {
    assertThatThrownBy(() -> settings(url + "?" + options, environment(variables)))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining(message);
  }

  @Test
  void readsThePasswordAgainAfterARefusal() throws IOException {
    try (Database database =
        settings(url + "?user=bert&password=old", Map.of())
            .openDatabase(new DiskServers(), warnings::add)) {
      settings(url + "?user=bert&password=new", Map.of());
      assertThat(database.query("select current_user", row -> row.getString(1)))
          .containsExactly("bert");
      assertThat(warnings)
          .contains("using the new credentials for the database from the cluster file");
    }
  }

  @Test
  void timeoutsEndWithTheirTransaction() throws IOException {
    String show =
        "select current_setting('idle_in_transaction_session_timeout') || ' ' ||"
            + " current_setting('lock_timeout')";
    try (Database database =
        settings(url, environment("")).openDatabase(new DiskServers(), warnings::add)) {
      assertThat(database.<String>call(connection -> text(connection, show)))
          .isEqualTo("20s 250ms");
      assertThat(database.query(show, row -> row.getString(1))).containsExactly("0 0");
    }
  }

  @Test
  void endsOnlyItsOwnAbandonedTransactions() throws SQLException {
    try (Connection dead = connect("");
        Connection psql = connect("?ApplicationName=psql");
        Connection waiting = connect("")) {
      dead.setAutoCommit(false);
      psql.setAutoCommit(false);
      text(dead, "select id from intarsia_rows where id = 1 for share");
      text(psql, "select id from intarsia_rows where id = 2 for share");
      TransactionLimits.endAbandoned(waiting, Leases.VALID);
      String backend = text(dead, "select pg_backend_pid()");
      // A backend sends its reply before it starts to wait for the client.
      String waits = "select wait_event_type = 'Client' from pg_stat_activity where pid = ";
      while (!"t".equals(text(waiting, "select coalesce((" + waits + backend + "), false)"))) {
        Thread.onSpinWait();
      }
      TransactionLimits.endAbandoned(waiting, "interval '0'");
      Statements.update(
          waiting, "set lock_timeout = '20s'; delete from intarsia_rows where id = 1");
      psql.commit();
    }
  }

  @Test
  void doesNotBlameTheDatabaseForASlowCheck() throws IOException {
    Database.Login login = new Database.Login("intarsia", "");
    Outages.Policy policy =
        new Outages.Policy(
            Duration.ofSeconds(3), false, new DiskServers(), Duration.ZERO, warnings::add);
    try (Database database =
        Database.of(url, new Credentials<>(login, () -> login, () -> {}), policy)) {
      database.await(() -> Waits.await("the bucket", () -> Thread.sleep(100)));
    }
    assertThat(warnings).isEmpty();
  }
}
