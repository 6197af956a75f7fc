package io.intarsia.boot.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Lets the user's own ssh reach a VM. The port and the keys change with each start, so the user
 * gets a fixed entry that includes a file with the current ones.
 */
public final class SshConfig {
  private SshConfig() {}

  /**
   * The first line is empty, because the user's file may lack a final newline. The last keeps ssh
   * from looking for a real host of that name while the VM is stopped.
   */
  public static List<String> entry(String name, UserFiles files) {
    String pattern = files.sshConfig().toString().replaceAll("[*?\\[]", "\\\\$0");
    return List.of(
        "",
        "Host " + name,
        "  Include \"" + pattern.replace("\"", "\\\"") + "\"",
        "  ProxyCommand sh -c 'echo \"intarsia: " + name + " is not running\" >&2'");
  }

  /** ssh uses the first value of each option, and refuses a file that others can write. */
  static void write(Ssh ssh, UserFiles files) throws IOException {
    StringBuilder text = new StringBuilder("HostName=127.0.0.1\nUser=root\nProxyCommand=none\n");
    text.append("AddKeysToAgent=no\n"); // each start would add another key
    for (String option : ssh.options(name -> quote(ssh.directory().resolve(name)))) {
      text.append(option).append('\n');
    }
    Files.writeString(files.sshConfig(), text);
    Files.setPosixFilePermissions(files.sshConfig(), PosixFilePermissions.fromString("rw-------"));
  }

  private static String quote(Path file) {
    return '"' + file.toString().replaceAll("[\"\\\\]", "\\\\$0").replace("%", "%%") + '"';
  }
}
