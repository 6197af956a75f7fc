package io.intarsia.backup.libvirt;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.host.HostProgram;
import java.util.List;

/** Lets a process outlive the systemd service that starts it, by giving it a scope unit. */
public final class OwnScope {
  /** systemd-run would expand variables in the command if it were an argument. */
  private static final String SCRIPT =
      """
      scope='systemd-run --quiet --scope --no-ask-password'
      [ "$(id -u)" = 0 ] || scope="$scope --user"
      $scope true </dev/null >/dev/null 2>&1 || scope=
      exec $scope sh -c 'eval "exec $INTARSIA_SCOPE_COMMAND"'
      """;

  private OwnScope() {}

  /** Whether systemd will kill this process's children when it exits. */
  public static boolean isNeeded() {
    return System.getenv("INVOCATION_ID") != null;
  }

  /** The command keeps the ID of the started process. It also runs if systemd refuses a scope. */
  public static ProcessBuilder of(List<String> command) {
    if (!isNeeded()) {
      return HostProgram.untranslated(command);
    }
    ProcessBuilder builder = HostProgram.untranslated(List.of("sh", "-c", SCRIPT));
    builder.environment().put("INTARSIA_SCOPE_COMMAND", ShellQuoting.of(command));
    return builder;
  }
}
