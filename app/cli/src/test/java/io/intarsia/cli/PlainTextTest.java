package io.intarsia.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveSeal;
import io.intarsia.live.VmMarker;
import io.intarsia.live.VmOptionsFile;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An encrypted store with every kind of file, its mirrors and the caches have no name, command or
 * content in plain text, even after processes were killed.
 */
@Tag("slow")
@Tag("kill")
@SuppressWarnings("NullAway.Init")
class PlainTextTest {
  /** Part of every name, command and content that this test adds. */
  private static final String MARK = "swordfish";

  private static final String IMAGE = MARK + "-image";
  private static final String LIVE = MARK + "-vm";

  @TempDir Path home;

  private final List<Process> processes = new ArrayList<>();
  private CompleteStore complete;

  @AfterEach
  void stop() {
    processes.forEach(Programs::kill);
    processes.forEach(process -> process.onExit().join());
  }

  @Test
  @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void nothingIsReadableWithoutTheKey() throws Exception {
    try (CompleteStore store = new CompleteStore(home, true)) {
      complete = store;
      useImages();
      try (Library library = complete.open()) {
        useServices(library);
        useLiveImages(library);
      }
      useCopies();
      killWriters();
      assertThat(marked()).as("after a kill").isEmpty();

      assertThat(complete.good("live", "--json").text()).contains("/" + MARK + ":/src:rw");
      complete.good("commit", LIVE, "--message", MARK);
      complete.good("key", "rotate", "--reencrypt");
      complete.good("mirror", complete.mirror.toString());
      assertThat(complete.good("live", "--json").text()).contains("/" + MARK + ":/src:rw");
      assertThat(marked()).as("after the recovery").isEmpty();

      Files.writeString(complete.store.resolve("tmp/planted"), MARK);
      assertThat(marked()).containsExactly(".intarsia/tmp/planted has " + MARK);
    }
  }

  /** Incompressible, so that a file that is merely compressed would show the marks. */
  private static byte[] content(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    for (int at = 0; at + MARK.length() <= length; at += 1024) {
      System.arraycopy(MARK.getBytes(UTF_8), 0, bytes, at, MARK.length());
    }
    return bytes;
  }

  private void useImages() throws Exception {
    Path tree = Files.createDirectories(home.resolve("tree/" + MARK));
    Files.write(tree.resolve(MARK + ".bin"), content(100_000));
    Files.writeString(tree.resolve(MARK + ".txt"), "password " + MARK);
    String disk = home.resolve(MARK + ".raw").toString();
    ProcessBuilder mkfs =
        new ProcessBuilder("mke2fs", "-q", "-L", MARK, "-d", home + "/tree", disk, "1m");
    mkfs.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    assertThat(mkfs.inheritIO().start().waitFor()).isZero();

    complete.good("checkin", disk, MARK, "--message", MARK, "--keep-file");
    complete.good("rename", MARK, IMAGE);
    complete.good("label", IMAGE, MARK + "=" + MARK);
    complete.good("digest", IMAGE);
    complete.good("reindex", "--text");
    assertThat(complete.good("search", "--text", MARK).text()).contains(MARK + ".txt");
    complete.good("scan", IMAGE, "--with", "true " + MARK, "--with-version", MARK);
    complete.good("verify", IMAGE);
    String password = Files.writeString(home.resolve("password"), MARK + MARK).toString();
    complete.good("user", "add", MARK + ".test", "--password-file", password);
    complete.good("token", "create", "--user", MARK + ".test");
  }

  private static void useServices(Library library) throws Exception {
    BackupRecords backups = LibraryServices.of(library).backups();
    String id = new UUID(0, 3).toString();
    backups.report(new BackupAttempt(MARK, id, MARK, IMAGE, 1, null, List.of(MARK), null, 1, 1));
    Instant now = Instant.now();
    backups.recordRun(
        new NightlyRun(
            "04", MARK, "", now, now, NightlyRun.State.SUCCEEDED, null, List.of(), List.of()));
    try (PageVisitor api = new PageVisitor(library, Principal.ofProcess())) {
      String image = "{'id':'%s','name':'%s','disk_format':'raw','container_format':'bare'}";
      api.call(
          "POST",
          "/image/v2/images",
          "application/json",
          image.replace('\'', '"').formatted(id, MARK));
      api.call(
          "PUT", "/image/v2/images/" + id + "/file", "application/octet-stream", MARK.repeat(512));
      String upload =
          api.send(
                  "POST",
                  "/api/uploads",
                  "application/json",
                  "",
                  "Tus-Resumable",
                  "1.0.0",
                  "Upload-Length",
                  "99")
              .headers()
              .firstValue("Location")
              .orElseThrow();
      api.call(
          "PATCH",
          upload.substring(upload.indexOf("/api/")),
          "application/offset+octet-stream",
          MARK,
          "Tus-Resumable",
          "1.0.0",
          "Upload-Offset",
          "0");
    }
  }

  /** The library calls of 'edit' and 'run', which would need a VM. */
  private void useLiveImages(Library library) throws IOException {
    complete.good("clone", IMAGE, LIVE);
    complete.good("clone", IMAGE, MARK + "-edit");
    try (LiveImages images = new LiveImages(library)) {
      images.beginEdit(MARK + "-edit");
      try (WritableDisk disk = images.open(MARK + "-edit")) {
        disk.write(0, content(8192), 0, 8192);
      }
    }
    LibraryServices services = LibraryServices.of(library);
    assertThat(VmMarker.directory(services, MARK + "-edit").resolve("edited")).exists();
    new VmOptionsFile(List.of("memory=1", "mount=/" + MARK + ":/src:rw", "ssh-key=" + MARK))
        .write(VmMarker.directory(services, LIVE), LiveSeal.of(services));
  }

  private void useCopies() {
    String other = home.resolve("other").toString();
    complete.good("--store", other, "init", "--encrypt");
    complete.good("push", IMAGE, other);
    complete.good("cache", "fill", home + "/prefilled", "--size", "1GiB");
    String mirror = complete.mirror.toString();
    complete.good("mirror", mirror);
    complete.good("--store", mirror, "checkout", IMAGE, "-");
    complete.good("--store", mirror, "clone", IMAGE, MARK + "-rescue");
  }

  /** Kills an NBD server with a client, and a check-in that is spooling its input. */
  private void killWriters() throws Exception {
    Path socket = home.resolve(MARK + ".sock");
    Process server = intarsia("nbd", "live/" + LIVE, "--listen", "unix:" + socket);
    Process checkIn = intarsia("checkin", "-", MARK + "-piped", "--message", MARK);
    checkIn.getOutputStream().write(content(8 << 20));
    checkIn.getOutputStream().flush();
    assertThat(server.inputReader(UTF_8).readLine()).contains(socket.toString());

    Path data = Files.write(home.resolve("data"), content(65536));
    Process client =
        start(
            List.of(
                "stdbuf",
                "-oL",
                "qemu-io",
                "-f",
                "raw",
                "-c",
                "write -s " + data + " 64k 64k",
                "-c",
                "read 0 1m",
                "-c",
                "sleep 600000",
                "nbd+unix:///live/" + LIVE + "?socket=" + socket));
    assertThat(client.inputReader(UTF_8).lines().anyMatch(line -> line.startsWith("read 1048576")))
        .isTrue();
    assertThat(complete.good("live").text()).contains("(intarsia nbd live/" + LIVE);
    assertThat(complete.store.resolve("locks/nbd")).isNotEmptyDirectory();
    stop();
  }

  private Process intarsia(String... words) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(System.getProperty("java.home") + "/bin/java");
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "io.intarsia.cli.Main"));
    command.addAll(List.of(words));
    command.addAll(List.of("--store", complete.store.toString(), "--key-file", home + "/key"));
    return start(command);
  }

  private Process start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("HOME", home.toString());
    processes.add(builder.redirectError(ProcessBuilder.Redirect.INHERIT).start());
    return processes.getLast();
  }

  /** The files that have a mark in their name or content. */
  private List<String> marked() throws IOException {
    // CompleteStore has used the other words.
    List<String> marks =
        new ArrayList<>(List.of(MARK, "anna.test", "correct horse", "os-release", "withdrawn"));
    marks.add(HexFormat.of().formatHex(MARK.getBytes(UTF_8)));
    marks.add("\n" + Principal.ofProcess().name() + "\n");
    byte[] chunk = content(100_000);
    Fingerprint hash = Fingerprint.ofChunk(chunk, 0, 65536);
    marks.addAll(List.of(hash.toHex(), new String(hash.toBytes(), ISO_8859_1)));

    List<String> found = new ArrayList<>();
    for (String root : List.of(".intarsia", "mirror", "stale", "other", "prefilled", ".local")) {
      try (Stream<Path> files = Files.walk(home.resolve(root))) {
        for (Path file : files.toList()) {
          String name = home.relativize(file).toString();
          String text =
              Files.isRegularFile(file) ? new String(Files.readAllBytes(file), ISO_8859_1) : "";
          marks.stream()
              .filter(mark -> name.contains(mark) || text.contains(mark))
              .forEach(mark -> found.add(name + " has " + mark));
        }
      }
    }
    return found;
  }
}
