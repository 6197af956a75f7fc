package io.intarsia.boot.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.boot.qemu.Emulator;
import io.intarsia.library.host.HostProgram;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a client in both kinds of network. Their host is another JVM, in a network namespace that
 * has no way out and only the listeners of services.py.
 */
@Tag("root")
@Needs(Privilege.MOUNT)
class GuestNetworkTest {
  private static final String HOST =
      """
      PATH=$PATH:/usr/sbin:/sbin
      ip link set lo up
      ip link add one type veth peer name two; ip link set one up; ip link set two up
      ip address add 198.51.100.7/24 dev one
      ip address add 169.254.77.7/16 dev one
      ip address add 2001:db8::7/64 dev one nodad
      printf 'nameserver 127.0.0.53\\nsearch other.test corp.test\\n' >host.conf
      echo 'hosts: dns' >nsswitch.conf
      mount --bind host.conf /etc/resolv.conf; mount --bind nsswitch.conf /etc/nsswitch.conf
      mkfifo ready; python3 services.py serve >ready & read -r line <ready
      "$@"
      """;

  private static final String EXPECTED =
      """
      mirror:7000 reached
      [2001:db8::7]:7000 reached
      127.0.0.1:7000 refused
      [::1]:7000 refused
      10.0.2.2:7000 refused
      10.0.2.3:7000 refused
      [fec0::2]:7000 refused
      169.254.77.7:7000 refused
      127.0.0.1:7001 reached
      10.0.2.2:7001 reached
      127.0.1.1:7001 refused
      127.0.1.1:7002 reached
      [::1]:7004 reached
      169.254.77.7:7001 refused
      169.254.77.7:7003 reached
      10.0.2.2:7003 refused
      http_proxy reached
      ALL_PROXY reached
      bulk reached
      abstract refused
      """;

  @TempDir Path directory;

  @Test
  void programsReachOnlyTheOutsideAndWhatTheUserNames() throws Exception {
    try (InputStream script = GuestNetworkTest.class.getResourceAsStream("services.py")) {
      Files.copy(Objects.requireNonNull(script), directory.resolve("services.py"));
    }
    List<String> command =
        words("unshare --net --mount --propagation slave --pid --kill-child --mount-proc sh -ec");
    command.addAll(List.of(HOST, "sh", System.getProperty("java.home") + "/bin/java"));
    command.addAll(words("--enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1 -cp"));
    command.add(System.getProperty("java.class.path"));
    command.add(Host.class.getName());
    Process host = new ProcessBuilder(command).directory(directory.toFile()).start();

    HostProgram.Outcome outcome = HostProgram.await(host, "", Duration.ofMinutes(10));

    assertThat(outcome.output())
        .as(outcome.errors())
        .isEqualTo(
            "unused: 0 processes\n" + EXPECTED + "closed: 0 processes\nin a VM:\n" + EXPECTED);
  }

  private static List<String> words(String text) {
    return new ArrayList<>(List.of(text.split(" ", -1)));
  }

  static final class Host {
    private static final NetworkAccess ACCESS =
        new NetworkAccess(
            Stream.of("127.0.0.1:7001", "127.0.0.1:7002", "169.254.77.7:7003")
                .map(AllowedAddress::parse)
                .toList(),
            Map.of(
                "http_proxy",
                "http://me:p@ss@127.0.1.1:7002/",
                "ALL_PROXY",
                "socks5://[::1]:7004"));

    public static void main(String[] arguments) throws IOException {
      String qemu = Emulator.ofHost().program();
      Consumer<String> notes = System.out::println;
      try (NetworkNamespace network = NetworkNamespace.open(ACCESS, qemu, notes)) {
        printProcesses("unused");
        probe(network, network.prefix(), "");
      }
      printProcesses("closed");

      System.out.println("in a VM:");
      try (VmNetwork network = VmNetwork.open(ACCESS, Path.of(""))) {
        // The host's kernel stands in for the guest's, with a tap device as its network card.
        List<String> command = words(qemu + " -machine none -nodefaults -display none -daemonize");
        command.addAll(network.qemuOptions());
        command.addAll(words("-netdev tap,id=card,ifname=eth0,script=no,downscript=no"));
        command.addAll(words("-netdev hubport,id=a,hubid=0,netdev=net"));
        command.addAll(words("-netdev hubport,id=b,hubid=0,netdev=card"));
        HostProgram.run(command);
        Files.writeString(
            Path.of("setup"), "ip() { busybox ip \"$@\"; }\n" + network.setupScript());
        probe(
            network,
            words("unshare --net"),
            """
            nsenter --target 1 --net ip link set eth0 netns $$; busybox sh -e setup
            until [ "$(ss -Htl | wc -l)" -ge 4 ]; do sleep 0.05; done
            """);
      }
    }

    private static void printProcesses(String state) {
      System.out.println(state + ": " + ProcessHandle.current().children().count() + " processes");
    }

    private static void probe(GuestNetwork network, List<String> prefix, String setup)
        throws IOException {
      Files.writeString(Path.of("guest.conf"), network.resolvConf(), UTF_8);
      List<String> command = new ArrayList<>(prefix);
      command.addAll(words("unshare --mount --propagation slave env"));
      network.variables().forEach((name, value) -> command.add(name + "=" + value));
      String script =
          setup + "mount --bind guest.conf /etc/resolv.conf; python3 services.py \"$@\"";
      command.addAll(List.of("sh", "-ec", script, "sh", "probe"));
      EXPECTED
          .lines()
          .map(line -> words(line).getFirst())
          .takeWhile(target -> !target.equals("bulk"))
          .forEach(command::add);
      System.out.println(HostProgram.run(command));
    }
  }
}
