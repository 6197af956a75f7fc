package io.intarsia.boot.login;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.ScratchDirectory;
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
 * commit can contain them. What is written to its disk, such as {@link #DROP_IN}, only points
 * there, and grants nothing in any other boot.
 */
final class GuestAccess {
  static final String CLIENT_KEY = "client-key";
  static final String KNOWN_HOSTS = "known-hosts";
  static final String HOST_ALIAS = "intarsia-guest";

  private static final String DROP_IN = "/etc/ssh/sshd_config.d/00-intarsia-run.conf";
  private static final String INCLUDE = "Include /run/intarsia/*.conf\n";

  /**
   * Runs at login. Removes the bind mount over sshd_config, which the user may want to edit, and
   * has systemd run {@link #cleanupScript} on any kind of shutdown.
   */
  static final String LOGIN =
      """
      test -e /run/intarsia/sshd_config && umount /etc/ssh/sshd_config
      cp /etc/machine-id /run/intarsia/
      systemd-run --unit=intarsia-tidy -r -p 'ExecStop=/bin/sh /run/intarsia/tidy' /bin/true
      true\
      """;

  static final String POWER_OFF =
      "systemctl -q is-active intarsia-tidy || sh /run/intarsia/tidy; sync; poweroff";

  /** By default, cloud-init matches the NIC's MAC address. Only netplan accepts a pattern. */
  private static final String ANY_NIC =
      "version: 2\nethernets:\n  any-card: {match: {name: \"e*\"}, dhcp4: true}\n";

  /** The same for cloud-init's other back ends, which then match the NIC's name. */
  private static final String REMOVE_MAC_MATCH =
      """
      sed -i '/=52:54:00:12:34:56$/d' /etc/systemd/network/10-cloud-init-*.network \\
        /etc/NetworkManager/system-connections/cloud-init-* /etc/sysconfig/network-scripts/ifcfg-e*
      """;

  private static final String RESET_MACHINE_ID =
      """
      [ "$(cat /etc/machine-id)" != "$(cat /run/intarsia/machine-id)" ] || : >/etc/machine-id
      """;

  private static final String SSHD_CONFIG =
      """
      Port 22
      HostKey /run/intarsia/host-key
      PubkeyAuthentication yes
      PermitRootLogin without-password
      AuthorizedKeysFile /run/intarsia/%u.keys .ssh/authorized_keys .ssh/authorized_keys2
      """;

  /**
   * Without PAM, sshd refuses an account whose password is locked. With it, passwords could be
   * tried through keyboard-interactive authentication. An sshd that lacks PAM ignores the option.
   */
  private static final String USE_PAM = "UsePAM yes\nChallengeResponseAuthentication no\n";

  /**
   * Alpine's sshd lacks PAM, but musl prefers {@code /etc/tcb/USER/shadow} to {@code /etc/shadow}.
   * The entry has no valid password, yet is not locked. In any other boot, the link dangles.
   */
  private static final String UNLOCK_FOR_MUSL =
      """
      if [ -e /lib/ld-musl-"$(uname -m | sed s/i.86/i386/)".so.1 ] && grep -q '^root:!' /etc/shadow; then
        mkdir -p /run/intarsia/tcb/root
        echo 'root:*:::::::' >/run/intarsia/tcb/root/shadow
        [ -e /etc/tcb ] || ln -s /run/intarsia/tcb /etc/tcb
      fi
      """;

  private static final String REMOVE_TCB_LINK =
      "[ \"$(readlink /etc/tcb)\" != /run/intarsia/tcb ] || rm /etc/tcb\n";

  /** SELinux lets sshd read configuration files, but not files with the default label of /run. */
  private static final String RELABEL =
      "T- /run/intarsia - - - - security.selinux=system_u:object_r:etc_t:s0\n";

  /** Applies only if systemd-networkd runs and has no configuration for the NIC. */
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
      (cd /run/intarsia-seed && install -m 600 host-key root.keys sshd.conf tidy /run/intarsia/)
      umount /run/intarsia-seed
      config=/etc/ssh/sshd_config
      if [ ! -e $config ] || grep -qi '^Include /etc/ssh/sshd_config.d/' $config; then
        mkdir -p $config.d
        printf '%s' >%s
      else
        cat /run/intarsia/sshd.conf $config >/run/intarsia/sshd_config
        mount --bind /run/intarsia/sshd_config $config
      fi
      %s
      [ ! -e /sys/fs/selinux/enforce ] || chcon -R -t etc_t /run/intarsia
      --part--
      """
          .formatted(INCLUDE.replace("\n", "\\n"), DROP_IN, UNLOCK_FOR_MUSL);

  private GuestAccess() {}

  /** Generates the keys, and writes the seed and the credential that the launch asks for. */
  static void prepare(
      Launch launch,
      GuestFiles guest,
      RunRequest request,
      String instanceId,
      ScratchDirectory scratch)
      throws IOException {
    String hostKey = generateKey(scratch, "host-key");
    scratch.write(KNOWN_HOSTS, HOST_ALIAS + " " + hostKey);
    Map<String, String> files = new LinkedHashMap<>();
    files.put("host-key", Files.readString(scratch.resolve("host-key")));
    files.put(
        "root.keys",
        generateKey(scratch, CLIENT_KEY) + String.join("\n", request.publicKeys()) + "\n");
    files.put(
        "sshd.conf", SSHD_CONFIG + (guest.hasLockedRoot() && guest.hasPamForSshd() ? USE_PAM : ""));
    files.put("tidy", cleanupScript(launch, guest));
    if (launch.credential()) {
      scratch.write(Launch.TMPFILES, tmpfiles(files, !launch.seed()));
    }
    if (launch.seed()) {
      if (guest.hasOnlyNetplan()) {
        files.put("network-config", ANY_NIC);
      }
      scratch.writeSeed(instanceId, request.userData(), VENDOR_DATA, files);
    }
  }

  /** A script that removes this boot's traces from the disk. */
  private static String cleanupScript(Launch launch, GuestFiles guest) throws IOException {
    return (launch.seed() && launch.machine().backup() == null ? REMOVE_MAC_MATCH : "")
        + (guest.hasEmptyMachineId() ? RESET_MACHINE_ID : "")
        + (launch.seed() ? REMOVE_TCB_LINK : "")
        + "rm -f "
        + DROP_IN
        + "\n";
  }

  /** Returns the public key, as a line. */
  private static String generateKey(ScratchDirectory scratch, String name) throws IOException {
    String file = scratch.resolve(name).toString();
    HostProgram.run(
        List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "intarsia-run", "-f", file));
    return Files.readString(scratch.resolve(name + ".pub"));
  }

  /** The same files in the format of tmpfiles.d(5). */
  private static String tmpfiles(Map<String, String> files, boolean withNetwork) {
    StringBuilder lines = new StringBuilder("d /run/intarsia 0755 root root\n");
    files.forEach((name, text) -> lines.append(file("/run/intarsia/" + name, "0600", text)));
    lines.append(RELABEL);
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
