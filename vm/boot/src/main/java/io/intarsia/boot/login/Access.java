package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.Scratch;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives root access to a guest for one boot. The keys exist only in the guest's {@code /run}, so no
 * commit can contain them. The only file on its disk is {@link #DROP_IN}, which makes sshd look
 * there and does nothing in any other boot.
 */
final class Access {
  static final String CLIENT_KEY = "client-key";
  static final String KNOWN_HOSTS = "known-hosts";
  static final String HOST_ALIAS = "intarsia-guest";

  private static final String DROP_IN = "/etc/ssh/sshd_config.d/00-intarsia-run.conf";
  private static final String INCLUDE = "Include /run/intarsia/*.conf\n";

  /** Undoes the changes to sshd's files. A running sshd keeps its configuration. */
  static final String TIDY =
      "rm -f "
          + DROP_IN
          + "; test -e /run/intarsia/sshd_config && umount /etc/ssh/sshd_config; true";

  private static final String SSHD_CONFIG =
      """
      Port 22
      HostKey /run/intarsia/host-key
      PubkeyAuthentication yes
      PermitRootLogin without-password
      AuthorizedKeysFile /run/intarsia/%u.keys .ssh/authorized_keys .ssh/authorized_keys2
      """;

  /** Applies only if systemd-networkd runs and has no configuration for the card. */
  private static final String DHCP = "[Match]\nName=en* eth*\nKind=!*\n[Network]\nDHCP=ipv4\n";

  /**
   * cloud-init saves its input on the guest's disk, so the keys are separate files of the seed. It
   * generates only the fastest kind of host key, because RSA takes minutes in an emulated guest.
   */
  private static final String VENDOR_DATA =
      """
      Content-Type: multipart/mixed; boundary="part"
      MIME-Version: 1.0

      --part
      Content-Type: text/cloud-config

      ssh_genkeytypes: [ed25519]
      --part
      Content-Type: text/cloud-boothook

      #!/bin/sh
      mkdir -p /run/intarsia /run/intarsia-seed
      mount -o ro LABEL=CIDATA /run/intarsia-seed || exit 0
      install -m 600 /run/intarsia-seed/login/* /run/intarsia/
      umount /run/intarsia-seed
      config=/etc/ssh/sshd_config
      if [ ! -e $config ] || grep -qi '^Include /etc/ssh/sshd_config.d/' $config; then
        mkdir -p $config.d
        printf '%s' >%s
      else
        cat /run/intarsia/sshd.conf $config >/run/intarsia/sshd_config
        mount --bind /run/intarsia/sshd_config $config
      fi
      [ ! -e /sys/fs/selinux/enforce ] || chcon -R -t etc_t /run/intarsia
      --part--
      """
          .formatted(INCLUDE.replace("\n", "\\n"), DROP_IN);

  private Access() {}

  /** Generates the keys, and writes the seed and the credential that the launch asks for. */
  static void prepare(Launch launch, RunRequest request, Scratch scratch) throws IOException {
    String hostKey = generate(scratch, "host-key");
    scratch.write(KNOWN_HOSTS, HOST_ALIAS + " " + hostKey);
    Map<String, String> files = new LinkedHashMap<>();
    files.put("host-key", Files.readString(scratch.resolve("host-key")));
    files.put(
        "root.keys",
        generate(scratch, CLIENT_KEY) + String.join("\n", request.publicKeys()) + "\n");
    files.put("sshd.conf", SSHD_CONFIG);
    if (launch.credential()) {
      scratch.write(Launch.TMPFILES, tmpfiles(files, !launch.seed()));
    }
    if (launch.seed()) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        scratch.write(Launch.SEED + "/login/" + file.getKey(), file.getValue());
      }
      scratch.writeSeed(request.userData(), VENDOR_DATA);
    }
  }

  /** Returns the public key, as a line. */
  private static String generate(Scratch scratch, String name) throws IOException {
    String file = scratch.resolve(name).toString();
    HostProgram.run(
        List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "intarsia-run", "-f", file));
    return Files.readString(scratch.resolve(name + ".pub"));
  }

  /** The same files in the format of tmpfiles.d(5). */
  private static String tmpfiles(Map<String, String> files, boolean withNetwork) {
    StringBuilder lines = new StringBuilder("d /run/intarsia 0755 root root\n");
    files.forEach((name, text) -> lines.append(file("/run/intarsia/" + name, "0600", text)));
    lines.append(file(DROP_IN, "0644", INCLUDE));
    if (withNetwork) {
      lines.append(file("/run/systemd/network/zz-intarsia.network", "0644", DHCP));
    }
    return lines.toString();
  }

  private static String file(String path, String mode, String text) {
    String base64 = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    return "f+~ " + path + " " + mode + " root root - " + base64 + "\n";
  }
}
