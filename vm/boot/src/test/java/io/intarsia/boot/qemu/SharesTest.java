package io.intarsia.boot.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A guest must get exactly the directory that the user named, and read-only by default. */
class SharesTest {
  private static final long MEMORY_BYTES = 64 << 20;
  private static final String VIRTIOFSD = "/usr/libexec/virtiofsd";

  @TempDir Path directory;

  @BeforeEach
  void resolveDirectory() throws IOException {
    directory = directory.toRealPath();
  }

  private static Shares share(Path host, boolean writable, boolean has9p) throws IOException {
    return new Shares(List.of(new Share(host, "/src", writable)), MEMORY_BYTES, has9p, VIRTIOFSD);
  }

  private static Path relative(Path path) throws IOException {
    return Path.of("").toRealPath().relativize(path);
  }

  private static void assertExports(Path given, Path expected) throws IOException {
    for (boolean writable : List.of(false, true)) {
      try (Shares shares = share(given, writable, true)) {
        assertThat(shares.daemonCommand(VIRTIOFSD, 0, Path.of("/socket")))
            .containsSequence(expected.toString(), writable ? "rw" : "ro", VIRTIOFSD)
            .endsWith("-o", "source=" + expected, "-o", "sandbox=chroot");
        assertThat(shares.qemuOptions())
            .anyMatch(option -> option.startsWith("vhost-user-fs-pci"))
            .anyMatch(option ->
                option.endsWith(",readonly=" + (writable ? "off" : "on") + ",path=" + expected));
      }
    }
  }

  @Test
  void resolvesRelativePathsAndSymbolicLinks() throws IOException {
    Path inner = Files.createDirectories(directory.resolve("outer/inner"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("outer/inner"));
    assertExports(Path.of("."), Path.of("").toRealPath());
    assertExports(relative(inner), inner);
    assertExports(link, inner);
    assertExports(link.resolve(".."), directory.resolve("outer"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b ", "-o", "a:b", "$(x);'\"*%s", "a\nb"})
  void passesSpecialCharactersUnchanged(String name) throws IOException {
    Path host = Files.createDirectory(directory.resolve(name));
    assertExports(host, host);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a,readonly=off", "a,", "source=", "a\\054", "a\n,b"})
  void usesOnly9pForAPathThatVirtiofsdCouldMisparse(String name) throws IOException {
    Path host = Files.createDirectory(directory.resolve(name));
    Path link = Files.createSymbolicLink(directory.resolve("link"), host);
    try (Shares shares = share(link, false, true)) {
      assertThat(shares.qemuOptions())
          .noneMatch(option -> option.startsWith("vhost-user-fs-pci"))
          .anyMatch(
              option -> option.endsWith(",readonly=on,path=" + host.toString().replace(",", ",,")));
    }
    try (Shares shares = share(link, false, false);
        ScratchDirectory scratch = ScratchDirectory.create()) {
      assertThatThrownBy(() -> shares.start(scratch)).hasMessageContaining("cannot share");
    }
  }

  @Test
  void outerSharesAreMountedFirst() throws IOException {
    Share outer = new Share(directory, "/src/./", false);
    Share inner = new Share(directory, "/src/build", true);
    assertThatThrownBy(() -> Shares.inMountOrder(List.of(inner, outer)))
        .hasMessageContaining("create the directory " + directory.resolve("build"));
    Files.createDirectory(directory.resolve("build"));
    assertThat(Shares.inMountOrder(List.of(inner, outer))).containsExactly(outer, inner);
    assertThatThrownBy(
            () -> Shares.inMountOrder(List.of(outer, new Share(directory, "/src", true))))
        .hasMessageContaining("two directories");
  }

  /** virtiofsd's read-only mount would not cover the root directory. Nothing is started here. */
  @Test
  void usesOnly9pForTheRootDirectory() throws IOException {
    try (Shares shares = share(relative(Path.of("/")), false, true)) {
      assertThat(shares.qemuOptions())
          .noneMatch(option -> option.startsWith("vhost-user-fs-pci"))
          .anyMatch(option -> option.endsWith(",readonly=on,path=/"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("root")
  @Needs(Privilege.MOUNT)
  void virtiofsdIsConfinedToTheDirectory(boolean writable) throws Exception {
    String program = Shares.findVirtiofsd();
    assumeTrue(program != null, "virtiofsd is not installed");
    Path host = Files.createDirectory(directory.resolve("a $b' "));
    List<Share> list = List.of(new Share(relative(host), "/src", writable));
    try (ScratchDirectory scratch = ScratchDirectory.create();
        Shares shares = new Shares(list, MEMORY_BYTES, false, program)) {
      shares.start(scratch);
      Path socket = scratch.resolve(Shares.socket(0));
      Path root = Path.of("/proc/" + childWith("--socket-path=" + socket).pid() + "/root");
      // QEMU's own virtiofsd enters its sandbox only once it has a client.
      try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!Files.isSameFile(root, host)) {
          assertThat(deadline - System.nanoTime()).as("the root is the share").isPositive();
          Thread.sleep(20);
        }
        assertThat(Files.isWritable(root)).isEqualTo(writable);
      }
      assertThat(host).isWritable();
    }
  }

  private static ProcessHandle childWith(String argument) {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(argument))
        .findAny()
        .orElseThrow();
  }
}
