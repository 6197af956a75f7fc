package io.intarsia.cluster;

import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A server from the system's PostgreSQL installation, with its data in a temporary directory. */
public final class TestDatabase implements AutoCloseable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  /** A cached initdb result; copying it is much faster than running initdb. */
  private static @Nullable Path template;

  private final Path directory;
  private final Path data;
  private final int port;
  private final AtomicInteger databases = new AtomicInteger();

  public TestDatabase() throws IOException {
    directory = temporaryDirectory();
    this.data = directory.resolve("data");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    run(List.of("cp", "-a", template().toString(), data.toString()));
    start(data, "-h 127.0.0.1 -k '' -p " + port);
  }

  private void start(Path server, String address) throws IOException {
    String log = directory.resolve("log").toString();
    postgres("pg_ctl", "-D", server.toString(), "-w", "-l", log, "-o", address + " -F", "start");
  }

  private static void kill(Path server) throws IOException {
    postgres("pg_ctl", "-D", server.toString(), "-m", "immediate", "stop");
  }

  /** Adds a synchronous standby. */
  void startStandby() throws IOException {
    client("pg_basebackup", "-NR", "-c", "fast", "-D", standby().toString());
    start(standby(), "-h '' -k " + directory);
    execute(address("postgres"), "alter system set synchronous_standby_names = '*'");
    execute(address("postgres"), "select pg_reload_conf()");
    while (!isReplicating()) {
      Waits.await("the standby", () -> Thread.sleep(20));
    }
  }

  private boolean isReplicating() throws IOException {
    try (Connection connection = DriverManager.getConnection(address("postgres"), "intarsia", "");
        Statement statement = connection.createStatement();
        ResultSet standbys =
            statement.executeQuery("select from pg_stat_replication where sync_state = 'sync'")) {
      return standbys.next();
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  /** The standby inherits the primary's address, and nothing of its data. */
  void failOver() throws IOException {
    kill(data);
    run(List.of("rm", "-r", data.toString()));
    postgres("pg_ctl", "-D", standby().toString(), "-w", "promote");
    kill(standby());
    Files.move(standby(), data);
    start(data, "-h 127.0.0.1 -k '' -p " + port);
  }

  private Path standby() {
    return directory.resolve("standby");
  }

  /** Only root can enter JUnit's directories. */
  private static Path temporaryDirectory() throws IOException {
    Path directory = Files.createTempDirectory("intarsia-postgres");
    if (isRoot()) {
      run(List.of("chown", "postgres", directory.toString()));
    }
    return directory;
  }

  private static synchronized Path template() throws IOException {
    if (template == null) {
      Path made = temporaryDirectory();
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                try {
                  run(List.of("rm", "-r", made.toString()));
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              }));
      postgres(
          "initdb",
          "--no-sync",
          "-D",
          made.toString(),
          "-U",
          "intarsia",
          "-E",
          "UTF8",
          "--locale=C.UTF-8");
      template = made;
    }
    return template;
  }

  /** The address of a new, empty database. */
  public String create() throws IOException {
    String name = "store" + databases.incrementAndGet();
    try (Connection connection = DriverManager.getConnection(address("postgres"), "intarsia", "");
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name);
      return address(name);
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  /** A shell command that stops the server as a power failure does, and restarts it. */
  public String failure() throws IOException {
    String log = directory.resolve("log").toString();
    List<String> commandLine =
        commandLine("pg_ctl", "-D", data.toString(), "-w", "-l", log, "-m", "immediate", "restart");
    return "cd /; " + String.join(" ", commandLine);
  }

  /** Writes a backup of a database to a file, as administrators do. */
  public Path dump(String address) throws IOException {
    Path file = directory.resolve("dump" + databases.incrementAndGet());
    client("pg_dump", "-Fc", "-f", file.toString(), name(address));
    return file;
  }

  /** Replaces a database with a backup. */
  public void restore(String address, Path dump) throws IOException {
    restore(address, dump, "");
  }

  /** Runs statements in the backup before any host sees it. */
  void restore(String address, Path dump, String statements) throws IOException {
    String name = name(address);
    client("createdb", "restored");
    client("pg_restore", "-d", "restored", dump.toString());
    execute(address("restored"), statements);
    client("dropdb", "--force", name);
    client("psql", "-d", "postgres", "-c", "alter database restored rename to " + name);
  }

  /** Replaces a database with an empty one. */
  public void lose(String address) throws IOException {
    execute(address("postgres"), "drop database " + name(address) + " with (force)");
    execute(address("postgres"), "create database " + name(address));
  }

  static void execute(String address, String sql) throws IOException {
    try (Connection connection = DriverManager.getConnection(address, "intarsia", "");
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  private static String name(String address) {
    return address.substring(address.lastIndexOf('/') + 1);
  }

  private void client(String program, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("-h", "127.0.0.1", "-U", "intarsia"));
    all.addAll(List.of("-p", Integer.toString(port)));
    all.addAll(List.of(arguments));
    postgres(program, all.toArray(String[]::new));
  }

  private String address(String name) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + name;
  }

  private static boolean isRoot() throws IOException {
    return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
  }

  public static Path binDirectory() throws IOException {
    try (DirectoryStream<Path> versions = Files.newDirectoryStream(VERSIONS)) {
      return versions.iterator().next().resolve("bin");
    }
  }

  private static void postgres(String program, String... arguments) throws IOException {
    run(commandLine(program, arguments));
  }

  /** PostgreSQL refuses to run as root. */
  private static List<String> commandLine(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(
          List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--"));
    }
    command.add(binDirectory().resolve(program).toString());
    command.addAll(List.of(arguments));
    return command;
  }

  private static void run(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .directory(Path.of("/").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(command + ": " + process.exitValue());
      }
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    if (Files.exists(standby())) {
      kill(standby());
    }
    kill(data);
    run(List.of("rm", "-r", directory.toString()));
  }
}
