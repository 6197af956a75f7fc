package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.rpm.RpmDatabase;
import io.intarsia.packages.rpm.RpmPackage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.StreamSupport;
import java.util.zip.Adler32;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages of an image are those that rpm lists, in each format of its database. */
@Tag("slow")
class RpmPackagesTest {
  private static final int PACKAGES = 40;
  private static final String SQLITE = "rpmdb.sqlite";
  private static final String BERKELEY = "Packages";
  private static final String NDB = "Packages.db";

  /** Builds and installs packages with headers from tiny to about 100 kB. */
  private static final String MAKE =
      """
      {
        printf 'Name: main\\nEpoch: 2\\nVersion: 11.0~rc1\\nRelease: 3\\nSummary: Tests\\n'
        printf 'License: MIT and GPLv2+\\nGroup: Applications/Databases\\nBuildArch: noarch\\n'
        printf '%%description\\n%%files\\n'
        for i in $(seq PACKAGES); do
          printf '%%package -n part%d\\nSummary: Part\\nVersion: 1.%d\\nLicense: BSD\\n' $i $((i % 7))
          printf '%%description -n part%d\\n' $i
          head -c $((i * i * 60)) /dev/zero | tr '\\0' x | fold -w 60
          printf '\\n%%files -n part%d\\n' $i
        done
      } > main.spec
      rpmbuild -bb --define "_topdir $PWD/build" --define '_binary_payload w0.ufdio' main.spec
      rpm --dbpath "$PWD/sqlite" --define '_db_backend sqlite' --justdb --nodeps -i build/RPMS/*/*.rpm
      sqlite3 sqlite/rpmdb.sqlite 'select lower(hex(blob)) from Packages' > headers
      """;

  private static final String LIST =
      "%{NAME}|%|EPOCH?{%{EPOCH}:}|%{VERSION}-%{RELEASE}|%{ARCH}|%{GROUP}|%{LICENSE}\\n";

  @TempDir static Path fixtures;
  @TempDir Path tmp;

  @BeforeAll
  static void install() {
    Tool.script(fixtures, MAKE.replace("PACKAGES", Integer.toString(PACKAGES)));
  }

  private static List<byte[]> headers() throws IOException {
    return Files.readAllLines(fixtures.resolve("headers")).stream()
        .map(HexFormat.of()::parseHex)
        .toList();
  }

  private static List<String> listedByRpm(Path directory, String backend) {
    byte[] list =
        Tool.output(
            "rpm",
            "--dbpath",
            directory.toAbsolutePath(),
            "--define",
            "_db_backend " + backend,
            "-qa",
            "--qf",
            LIST);
    return new String(list, StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.replace("|Unspecified|", "|null|"))
        .sorted()
        .toList();
  }

  /** Checks in an image with these database files, and lists its packages. */
  private List<String> listedByIntarsia(String path, Path... files) throws IOException {
    Path directory = Files.createDirectories(tmp.resolve("tree").resolve(path));
    Files.createDirectories(tmp.resolve("tree/etc"));
    for (Path file : files) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
    Images.ext(tmp.resolve("disk.raw"), "-t ext4", tmp.resolve("tree"), "16M");
    Cli cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", tmp.resolve("disk.raw"), "disk");
    return StreamSupport.stream(cli.json("packages", "disk").spliterator(), false)
        .map(each ->
            String.join(
                "|",
                each.get("name").asString(),
                each.get("version").asString(),
                each.get("architecture").asString(),
                each.get("section").isNull() ? "null" : each.get("section").asString(),
                each.get("licence").asString()))
        .sorted()
        .toList();
  }

  @Test
  void readsSqliteDatabase() throws IOException {
    assertThat(listedByIntarsia("var/lib/rpm", fixtures.resolve("sqlite").resolve(SQLITE)))
        .hasSize(PACKAGES + 1)
        .isEqualTo(listedByRpm(fixtures.resolve("sqlite"), "sqlite"));
  }

  /** Simulates a disk that was copied while rpm was running. */
  @Test
  void readsSqliteDatabaseWithWriteAheadLog() throws IOException {
    Tool.script(
        fixtures,
        """
        cp -r sqlite working; cd working; mkdir ../copied
        sqlite3 rpmdb.sqlite 'pragma journal_mode=wal' 'delete from Packages where hnum % 3 = 0' \
          '.shell cp rpmdb.sqlite rpmdb.sqlite-wal ../copied'
        """);
    Path copied = fixtures.resolve("copied");
    List<String> found =
        listedByIntarsia(
            "usr/lib/sysimage/rpm", copied.resolve(SQLITE), copied.resolve(SQLITE + "-wal"));
    assertThat(found).hasSizeLessThan(PACKAGES).isEqualTo(listedByRpm(copied, "sqlite"));
  }

  @Test
  void readsBerkeleyDatabase() throws IOException {
    assertThat(listedByIntarsia("var/lib/rpm", berkeleyDatabase()))
        .hasSize(PACKAGES + 1)
        .isEqualTo(listedByRpm(tmp.resolve("bdb"), "bdb_ro"));
  }

  /** The keys are package numbers; key 0 holds the highest number. */
  private Path berkeleyDatabase() throws IOException {
    StringBuilder dump = new StringBuilder("VERSION=3\nformat=bytevalue\ntype=hash\nHEADER=END\n");
    dump.append(" 00000000\n ff000000\n");
    int number = 1;
    for (byte[] header : headers()) {
      dump.append(" %02x000000%n ".formatted(number++))
          .append(HexFormat.of().formatHex(header))
          .append('\n');
    }
    Files.writeString(tmp.resolve("dump"), dump.append("DATA=END\n"));
    Path file = Files.createDirectories(tmp.resolve("bdb")).resolve(BERKELEY);
    Tool.run("db5.3_load", "-f", tmp.resolve("dump"), file);
    return file;
  }

  /**
   * No Debian tool writes this format, so it is built from the headers that rpm wrote to SQLite.
   */
  @Test
  void readsNdbDatabase() throws IOException {
    assertThat(
            listedByIntarsia("usr/lib/sysimage/rpm", Files.write(tmp.resolve(NDB), ndbDatabase())))
        .hasSize(PACKAGES + 1)
        .isEqualTo(listedByRpm(fixtures.resolve("sqlite"), "sqlite"));
  }

  private static byte[] ndbDatabase() throws IOException {
    int pageBytes = 4096;
    ByteBuffer slots = ByteBuffer.allocate(pageBytes).order(ByteOrder.LITTLE_ENDIAN);
    slots
        .put("RpmP".getBytes(StandardCharsets.US_ASCII))
        .putInt(0)
        .putInt(1)
        .putInt(1)
        .position(32);
    ByteArrayOutputStream blobs = new ByteArrayOutputStream();
    int number = 1;
    for (byte[] header : headers()) {
      int bytes = (16 + header.length + 12 + 15) / 16 * 16;
      ByteBuffer blob = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
      blob.put("BlbS".getBytes(StandardCharsets.US_ASCII)).putInt(number).putInt(1);
      blob.putInt(header.length).put(header).position(bytes - 12);
      Adler32 sum = new Adler32();
      sum.update(blob.array(), 0, bytes - 12);
      blob.putInt((int) sum.getValue()).putInt(header.length);
      blob.put("BlbE".getBytes(StandardCharsets.US_ASCII));
      slots.put("Slot".getBytes(StandardCharsets.US_ASCII)).putInt(number++);
      slots.putInt((pageBytes + blobs.size()) / 16).putInt(bytes / 16);
      blobs.writeBytes(blob.array());
    }
    while (slots.hasRemaining()) {
      slots.put("Slot".getBytes(StandardCharsets.US_ASCII)).put(new byte[12]);
    }
    byte[] file = Arrays.copyOf(slots.array(), pageBytes + blobs.size());
    System.arraycopy(blobs.toByteArray(), 0, file, pageBytes, blobs.size());
    return file;
  }

  /** rpm accepts a header only if it matches the digests in the signature. */
  @Test
  void originalHeadersAreRecoveredFromEveryFormat() throws IOException {
    for (byte[] database :
        List.of(
            Files.readAllBytes(fixtures.resolve("sqlite").resolve(SQLITE)),
            Files.readAllBytes(berkeleyDatabase()),
            ndbDatabase())) {
      Path directory = Files.createTempDirectory(tmp, "rebuilt");
      for (RpmPackage each : RpmDatabase.packages(new MemorySource("", database), null)) {
        Files.write(directory.resolve(each.nevra() + ".rpm"), each.preamble());
      }
      Tool.script(
          directory,
          """
          query() { rpm --dbpath "$PWD/none" -qp --qf '%{nevra} %{sha256header}\\n' "$@" | sort; }
          query *.rpm > rebuilt
          query MADE/build/RPMS/*/*.rpm > original
          """
              .replace("MADE", fixtures.toString()));
      assertThat(Files.readAllLines(directory.resolve("rebuilt")))
          .hasSize(PACKAGES + 1)
          .isEqualTo(Files.readAllLines(directory.resolve("original")));
    }
  }

  /** However corrupt a database is, the reader ends quickly and does work bounded by its size. */
  @Test
  void boundsWorkOnCorruptDatabases() throws IOException {
    Random random = Sample.varyingRandom(7);
    for (byte[] whole :
        List.of(
            Files.readAllBytes(fixtures.resolve("sqlite").resolve(SQLITE)),
            Files.readAllBytes(berkeleyDatabase()),
            ndbDatabase())) {
      int parsed = 0;
      for (int i = 0; i < Sample.count(40, 200); i++) {
        byte[] bytes =
            Arrays.copyOf(whole, i % 4 == 0 ? random.nextInt(whole.length) : whole.length);
        for (int flip = 0; flip < 20 && bytes.length > 0; flip++) {
          int offset = random.nextInt(flip % 2 == 0 ? bytes.length : Math.min(bytes.length, 4096));
          bytes[offset] = (byte) random.nextInt(256);
        }
        int count = countPackages(bytes);
        assertThat(count).isLessThan(whole.length / 26);
        parsed += count > 0 ? 1 : 0;
      }
      assertThat(parsed).as("corrupt databases that yielded packages").isPositive();
    }
  }

  /**
   * Counts the packages up to the first error. The limit is on CPU time, which load does not
   * affect.
   */
  private static int countPackages(byte[] database) throws IOException {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = threads.getCurrentThreadCpuTime();
    int[] count = new int[1];
    try {
      RpmDatabase.read(new MemorySource("", database), null, _ -> count[0]++);
    } catch (InvalidFileException | OutOfRangeException e) {
      // Either becomes a note beside the list of packages.
    }
    assertThat(Duration.ofNanos(threads.getCurrentThreadCpuTime() - start))
        .isLessThan(Duration.ofSeconds(10));
    return count[0];
  }

  @Test
  void rejectsDatabaseThatRepeatsItsHeaders() throws IOException {
    byte[] database = ndbDatabase();
    int slotBytes = 16 * (PACKAGES + 1);
    System.arraycopy(database, 32, database, 32 + slotBytes, slotBytes);
    assertThatThrownBy(() -> RpmDatabase.packages(new MemorySource("", database), null))
        .isInstanceOf(InvalidFileException.class)
        .hasMessageContaining("exceed the file size");
  }
}
