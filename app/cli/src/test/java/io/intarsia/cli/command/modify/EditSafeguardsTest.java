package io.intarsia.cli.command.modify;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Deployment;
import io.intarsia.cli.Deployment.Setting;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.command.terminal.Streams;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases in which the result of an edit must not become the default version. */
@Tag("root")
@Needs(Privilege.MOUNT)
class EditSafeguardsTest {
  /** A boot sector that writes the string after it to the first serial port, then halts. */
  private static final String PRINT = "fa31c08ed8fcbe177cbaf803ac84c07403eeebf8f4ebfd";

  @TempDir Path home = Path.of("");
  private Deployment store = new Deployment(home);

  @BeforeEach
  void createDisk() throws IOException {
    store = new Deployment(home);
    DiskScript.run(home, "system web 1; mke2fs -q -t ext4 -d web web.raw 64M");
    try (RandomAccessFile file = new RandomAccessFile(home.resolve("web.raw").toFile(), "rw")) {
      file.write(HexFormat.of().parseHex(PRINT));
      file.write("\r\ntiny login: ".getBytes(US_ASCII));
      file.seek(510);
      file.writeShort(0x55aa);
    }
  }

  @AfterEach
  void close() throws Exception {
    store.close();
  }

  private void start(Setting setting) throws Exception {
    store.start(setting);
    Run run = store.run("checkin ~/web.raw web");
    assertThat(run.status()).as(run.err()).isZero();
  }

  /** Runs a command, which waits for another one when it first prints {@code cue}. */
  private Run interleave(String command, String cue, String other) {
    ByteArrayOutputStream err =
        new ByteArrayOutputStream() {
          private boolean isDone;

          @Override
          public synchronized void flush() {
            if (!isDone && toString(UTF_8).contains(cue)) {
              isDone = true;
              store.prepare(other);
            }
          }
        };
    Streams streams =
        new Streams(
            InputStream.nullInputStream(),
            OutputStream.nullOutputStream(),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            Map.of("HOME", home.toString(), "INTARSIA_STORE", home.resolve("store").toString()));
    int status = Run.statusOf(command.split(" ", -1), streams);
    return new Run(status, new byte[0], err.toString(UTF_8));
  }

  @Test
  void aBootTestDoesNotUndoARollback() throws Exception {
    start(Setting.PLAIN);
    store.prepare("edit web -- touch bad");

    Run run = interleave("edit web --test-boot -- touch fix", "testing whether", "default web@1");
    assertThat(run.status()).as(run.err()).isEqualTo(1);
    assertThat(run.err()).contains("web@3 was not made the default", "from web@2 to web@1");
    assertThat(store.prepare("ls web:/")).doesNotContain("bad");
  }

  @Test
  void aWriteTokenCannotReleaseAVersionThatBoots() throws Exception {
    store.start(Setting.WRITE_TOKEN);
    store.prepare("checkin ~/web.raw web"); // what the token checks in is untrusted
    store.prepare("access web --owner builder");
    Run run = store.run("edit web --test-boot -- touch tested");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("web@2 was not made the default", "--release token");
    assertThat(store.prepare("ls web:/")).doesNotContain("tested");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rm \"$1/filler\"", ":"})
  void aFullDiskAddsNoVersionAndLeavesNothingBehind(String afterwards) throws Exception {
    start(Setting.OWNER);
    Files.writeString(
        home.resolve("fill"),
        "exec 2>/dev/null; cat /dev/zero >\"$1/filler\"; seq 400000 >numbers; sync numbers; "
            + afterwards);
    DiskScript.run(home, "mkdir .local; mount -t tmpfs -o size=8M none .local");
    try {
      Run run = store.run("edit web -- sh ~/fill ~/.local");
      assertThat(run.status()).isEqualTo(1);
      assertThat(run.err()).contains("cannot save the changes on this host");
      assertThat(store.run("show web@2").status()).isEqualTo(1);
      try (var files = Files.walk(home.resolve(".local/state/intarsia/clones"))) {
        assertThat(files.filter(Files::isRegularFile)).isEmpty();
      }
    } finally {
      DiskScript.run(home, "umount --lazy .local");
    }
  }
}
