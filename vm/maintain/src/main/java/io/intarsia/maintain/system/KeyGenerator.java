package io.intarsia.maintain.system;

import static io.intarsia.maintain.agent.SystemCallException.EEXIST;

import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.util.List;

/** The boot service that generates a system's SSH host keys, which Debian and Ubuntu lack. */
public record KeyGenerator(ImageFiles files) {
  /** Those of Fedora and RHEL, Arch, SUSE and Alpine. */
  private static final List<String> OF_DISTRIBUTIONS =
      List.of(
          "/usr/lib/systemd/system/sshd-keygen@.service",
          "/usr/lib/systemd/system/sshdgenkeys.service",
          "/usr/sbin/sshd-gen-keys-start",
          "/etc/init.d/sshd");

  private static final String NAME = "/generate-ssh-host-keys.service";
  private static final String UNITS = "/etc/systemd/system";
  private static final String WANTS = UNITS + "/multi-user.target.wants";
  private static final String UNIT =
      """
      [Unit]
      Description=Generate SSH host keys
      ConditionPathExistsGlob=!/etc/ssh/ssh_host_*_key
      # 'intarsia run' supplies temporary keys, so that a commit of its disk has none.
      ConditionPathExists=!/run/intarsia
      After=cloud-init.service cloud-init-network.service sshd-keygen.service
      Before=ssh.service sshd.service

      [Service]
      Type=oneshot
      ExecStart=/usr/bin/ssh-keygen -A

      [Install]
      WantedBy=multi-user.target
      """;

  public boolean hasSshd() throws IOException {
    return files.isFile("/usr/sbin/sshd") || files.isFile("/usr/bin/sshd");
  }

  public boolean exists() throws IOException {
    for (String generator : OF_DISTRIBUTIONS) {
      if (files.isFile(generator)) {
        return true;
      }
    }
    return files.exists(UNITS + NAME);
  }

  /** Adds a service unless there is one. Returns false if that fails for lack of systemd. */
  public boolean ensure() throws IOException {
    if (exists()) {
      return true;
    }
    if (files.target("/lib/systemd/systemd") == null) {
      return false;
    }
    files.createDirectories(WANTS, 0755);
    files.write(UNITS + NAME, UNIT, 0644);
    files.attempt(new int[] {EEXIST}, Call.SYMLINK, UNITS + NAME, WANTS + NAME);
    return true;
  }
}
