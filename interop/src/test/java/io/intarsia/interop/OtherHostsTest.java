package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The common commands work with 384 processors and a C library with German messages. They run
 * without the launcher, like a program that uses the Java API.
 */
@Tag("slow")
class OtherHostsTest {
  private static final int BLOCK_BYTES = 64 << 10;

  @TempDir Path work;

  @BeforeEach
  void createProgram() throws IOException {
    assumeTrue(
        Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")),
        "libc-l10n is not installed");
    List<String> words = new ArrayList<>(Cli.jvm("io.intarsia.cli.Main"));
    // Only the optimizing compiler uses the processor's instructions for SHA-256.
    words.addAll(
        words.indexOf("-cp"),
        List.of(
            "-XX:ActiveProcessorCount=384",
            "-XX:TieredStopAtLevel=4",
            "-XX:CICompilerCount=2",
            "@" + Path.of("../app/cli/src/launch/compiler.options").toAbsolutePath()));
    // The locale's name selects the messages. Since glibc 2.39, C.UTF-8 ignores LANGUAGE.
    Files.createSymbolicLink(work.resolve("de_DE.UTF-8"), Path.of("/usr/lib/locale/C.utf8"));
    Files.writeString(
        work.resolve("intarsia"),
        "#!/bin/sh\nLOCPATH='%s' LC_ALL=de_DE.UTF-8 LANGUAGE=de exec '%s' \"$@\"\n"
            .formatted(work, String.join("' '", words)));
    Tool.run("chmod", "+x", work.resolve("intarsia"));
  }

  /** Every block is different, and begins with {@code randomBytes} that do not compress. */
  private void disk(String name, int mebibytes, int randomBytes) throws IOException {
    SplittableRandom random = new SplittableRandom(name.hashCode());
    byte[] start = new byte[randomBytes];
    byte[] rest = "x".repeat(BLOCK_BYTES - randomBytes).getBytes(StandardCharsets.US_ASCII);
    try (OutputStream out = Files.newOutputStream(work.resolve(name))) {
      for (long at = 0; at < (long) mebibytes << 20; at += BLOCK_BYTES) {
        random.nextBytes(start);
        out.write(start);
        out.write(rest);
      }
    }
  }

  /** The disk is larger than the heap, so a buffer for each processor would not fit. */
  @Test
  void memoryDoesNotGrowWithTheProcessors() throws IOException {
    disk("disk.raw", 400, 2048);

    Tool.script(
        work,
        """
        export INTARSIA_STORE=$PWD/store
        ./intarsia checkin disk.raw a
        ./intarsia checkin disk.raw b
        ./intarsia checkout a out.raw --no-sync
        cmp disk.raw out.raw
        rm out.raw
        ./intarsia --store copy init
        ./intarsia push a copy
        ./intarsia remove b --all
        ./intarsia gc
        ./intarsia --store copy verify
        """);
  }

  @Test
  void translatedErrorsAreRecognized() throws IOException {
    disk("a.raw", 8, BLOCK_BYTES);
    disk("b.raw", 8, BLOCK_BYTES);

    Tool.script(
        work,
        """
        export INTARSIA_STORE=$PWD/store
        ./intarsia checkin a.raw a
        ./intarsia checkout a - 2>pipe.err | head -c 1 >/dev/null || true
        ulimit -f 2048
        ./intarsia checkout a out.raw 2>checkout.err || true
        ./intarsia checkin b.raw b 2>checkin.err || true
        """);

    assertThat(work.resolve("pipe.err")).isEmptyFile();
    assertThat(work.resolve("checkout.err")).content().contains("Datei", "ulimit -f");
    assertThat(work.resolve("checkin.err")).content().contains("ulimit -f");
  }

  @Test
  @Tag("root")
  void aFullDiskDoesNotBlockGarbageCollection() throws IOException {
    Kernel.required();
    byte[] large = new byte[25 << 20];
    new Random(1).nextBytes(large);
    Files.write(work.resolve("large.raw"), large);
    disk("a.raw", 4, BLOCK_BYTES);
    Files.writeString(
        work.resolve("script"),
        """
        mkdir disk
        mount -t tmpfs -o size=24m tmpfs disk
        export INTARSIA_STORE=$PWD/disk/store
        ./intarsia checkin large.raw a 2>&1 | grep "store $INTARSIA_STORE (.* free): enlarge"
        ./intarsia checkin a.raw a
        cat /dev/zero >disk/filler || true
        ./intarsia remove a --all --purge
        ./intarsia gc
        test -z "$(find disk/store/packs -size +1000k)"
        """);

    Tool.script(work, "unshare --mount --propagation slave sh -e script");
  }
}
