package io.intarsia.boot.login;

import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives root access to a guest for one boot. The keys exist only in the guest's {@code /run}, so no
 * commit can contain them. What is written to its disk, such as {@link #DROP_IN}, only points
 * there, and grants nothing in any other boot.
 */
final class GuestAccess {
  static final String KNOWN_HOSTS = "known-hosts";
  static final String HOST_ALIAS = "intarsia-guest";

  private static final String CLIENT_KEY = "client-key";
  private static final String HOST_KEY = "host-key";

  /**
   * FIPS mode forbids Ed25519, and some hardened systems ECDSA, so there are keys of both types.
   */
  private static final String ED25519 = "-ed25519";

  private static final String DROP_IN = "/etc/ssh/sshd_config.d/00-intarsia-run.conf";
  private static final String INCLUDE = "Include /run/intarsia/*.conf\n";

  /** A copy of {@link #DROP_IN}. A link to it needs no block, and so fits on a full disk. */
  private static final String LINK_TARGET = "/run/intarsia/include";

  /** Replaces that link by a file if there is space. In any other boot, it would stop sshd. */
  static final String REPLACE_LINK =
      """
      if [ -L %1$s ]; then
        cat %2$s >%1$s.new && mv %1$s.new %1$s
        rm -f %1$s.new
      fi
      """
          .formatted(DROP_IN, LINK_TARGET);

  /**
   * Runs at login. Removes the bind mount over sshd_config, which the user may want to edit, and
   * has systemd run {@link #cleanupScript} on any kind of shutdown.
   */
  static final String LOGIN =
      REPLACE_LINK
          + """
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
      if [ "$(cat /etc/machine-id)" = "$(cat /run/intarsia/machine-id)" ]; then
        : >/etc/machine-id
        [ -L /var/lib/dbus/machine-id ] || rm -f /var/lib/dbus/machine-id
      fi
      """;

  private static final String SSHD_CONFIG =
      """
      Port 22
      PubkeyAuthentication yes
      PermitRootLogin without-password
      AuthorizedKeysFile /run/intarsia/%u.keys .ssh/authorized_keys .ssh/authorized_keys2
      """;

  /**
   * Lifts a hardened configuration's restrictions for root. Elsewhere, a list of users or groups
   * would add to the guest's own, whereas here it replaces that. The block ends with its file, or
   * must come last.
   */
  static final String ROOT_CONFIG =
      """
      Match User root
        AllowUsers root
        AllowGroups *
        DenyUsers intarsia-nobody
        DenyGroups intarsia-nobody
        AuthenticationMethods publickey
        PubkeyAuthentication yes
        PermitRootLogin without-password
        MaxAuthTries 6
        ForceCommand none
        ChrootDirectory none
        PermitTTY yes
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
   * generates only the fast kinds of host key, because RSA takes minutes in an emulated guest.
   */
  private static final String VENDOR_DATA =
      """
      Content-Type: multipart/mixed; boundary="part"
      MIME-Version: 1.0

      --part
      Content-Type: text/cloud-config

      ssh_genkeytypes: [ecdsa, ed25519]
      --part
      Content-Type: text/cloud-boothook

      #!/bin/sh
      mkdir -p /run/intarsia /run/intarsia-seed
      mount -o ro LABEL=CIDATA /run/intarsia-seed || exit 0
      (cd /run/intarsia-seed && install -m 600 host-key* include root.keys sshd.conf user.conf tidy /run/intarsia/)
      umount /run/intarsia-seed
      config=/etc/ssh/sshd_config
      if ! { { [ ! -e $config ] || grep -qi '^Include /etc/ssh/sshd_config.d/' $config; } &&
        mkdir -p $config.d && printf '%s' >%s; }; then
        { cat /run/intarsia/sshd.conf $config; echo; cat /run/intarsia/user.conf; } >/run/intarsia/sshd_config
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
    Map<String, String> files = new LinkedHashMap<>();
    StringBuilder knownHosts = new StringBuilder();
    StringBuilder config = new StringBuilder(SSHD_CONFIG);
    for (String key : generateKeys(scratch, HOST_KEY)) {
      files.put(key, Files.readString(scratch.resolve(key)));
      knownHosts.append(HOST_ALIAS + " ").append(Files.readString(scratch.resolve(key + ".pub")));
      config.append("HostKey /run/intarsia/").append(key).append('\n');
    }
    scratch.write(KNOWN_HOSTS, knownHosts.toString());
    StringBuilder authorized = new StringBuilder();
    for (String key : generateKeys(scratch, CLIENT_KEY)) {
      authorized.append(Files.readString(scratch.resolve(key + ".pub")));
    }
    files.put("root.keys", authorized + String.join("\n", request.publicKeys()) + "\n");
    files.put(
        "sshd.conf", config + (guest.hasLockedRoot() && guest.hasPamForSshd() ? USE_PAM : ""));
    files.put("user.conf", ROOT_CONFIG);
    files.put("include", INCLUDE);
    files.put("tidy", cleanupScript(launch, guest));
    if (launch.credential()) {
      scratch.write(Launch.TMPFILES, tmpfiles(files, !launch.seed(), request.diskBytes() != null));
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

  /** Returns the names of the private keys. */
  private static List<String> generateKeys(ScratchDirectory scratch, String name)
      throws IOException {
    HostProgram.run(keygen("ecdsa", scratch.resolve(name)));
    HostProgram.attempt(keygen("ed25519", scratch.resolve(name + ED25519)));
    return keys(scratch.path(), name);
  }

  private static List<String> keygen(String type, Path file) {
    return List.of("ssh-keygen", "-q", "-t", type, "-N", "", "-C", "intarsia-run", "-f", "" + file);
  }

  /** The names of the client's private keys in a VM's directory. */
  static List<String> clientKeys(Path directory) {
    return keys(directory, CLIENT_KEY);
  }

  private static List<String> keys(Path directory, String name) {
    return Stream.of(name, name + ED25519)
        .filter(key -> Files.exists(directory.resolve(key + ".pub")))
        .toList();
  }

  /** The same files in the format of tmpfiles.d(5). */
  private static String tmpfiles(
      Map<String, String> files, boolean withNetwork, boolean mayBeFull) {
    StringBuilder lines = new StringBuilder("d /run/intarsia 0755 root root\n");
    files.forEach((name, text) -> lines.append(file("/run/intarsia/" + name, "0600", text)));
    lines.append(RELABEL);
    lines.append(
        mayBeFull
            ? "L+ " + DROP_IN + " - - - - " + LINK_TARGET + "\n"
            : file(DROP_IN, "0644", INCLUDE));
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
