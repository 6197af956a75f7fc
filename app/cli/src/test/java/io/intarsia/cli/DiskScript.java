package io.intarsia.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** Runs a shell script that builds disks with the standard tools. */
public final class DiskScript {
  private static final String FUNCTIONS =
      """
      put() { mkdir -p "$(dirname "$1")"; printf '%s\\n' "${@:2}" >"$1"; }
      system() { # DIRECTORY VERSION
        put $1/etc/os-release ID=debian VERSION_ID=$2
        put $1/var/lib/dpkg/status 'Package: openssl' 'Status: install ok installed' "Version: $2" ''
      }
      ext4() { rm -f $1.fs; mke2fs -q -t ext4 -d $1 $1.fs 3m; }
      disk() { # NAME FILE,TYPE...; each partition has 6 MiB
        local to=$1.raw at=1 part; shift; truncate -s $((6 * $# + 1))M $to
        for part; do echo ,6M,${part#*,}; done | sfdisk -q $to
        for part; do dd if=${part%,*} of=$to bs=1M seek=$at conv=notrunc status=none; at=$((at + 6)); done
      }
      """;

  private DiskScript() {}

  public static void run(Path directory, String script) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-ec", FUNCTIONS + script).directory(directory.toFile());
    shell.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
    Process process = shell.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
  }
}
