package io.intarsia.boot.login;

import io.intarsia.bytes.text.ShellQuoting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A user's command or shell in a guest.
 *
 * @param words a command line for the login shell, or several arguments; none for a shell
 * @param directory null for the user's home directory
 * @param user a name or a number; null for root
 * @param variables each as {@code NAME=VALUE}
 * @param terminal whether it gets one; null to decide by this process's standard streams
 */
public record GuestCommand(
    List<String> words,
    @Nullable String directory,
    @Nullable String user,
    List<String> variables,
    @Nullable Boolean terminal) {

  /** Arguments are quoted for a POSIX shell. The login shell is preferred for its built-ins. */
  private static final String CHOOSE_SHELL =
      """
      case ${SHELL##*/} in sh | ash | bash | dash | *ksh | zsh) shell=$SHELL ;; *) shell=/bin/sh ;; esac
      """;

  /**
   * Runs $script as $user. sshd would refuse service accounts, and util-linux's su would start a
   * new session. BusyBox has only su, which does not. The user must own sshd's terminal or pipes to
   * open them by name, as in {@code /dev/stderr}.
   */
  private static final String SWITCH_USER =
      """
      entry=$(getent passwd -- "$user" 2>/dev/null ||
        awk -F: -v user="$user" '$1 == user || $3 == user { print; exit }' /etc/passwd)
      [ -n "$entry" ] || { echo "intarsia: the guest has no user '$user'" >&2; exit 125; }
      field() { printf '%s\\n' "$entry" | cut -d: -f$1; }
      export USER="$(field 1)" LOGNAME="$(field 1)" HOME="$(field 6)"
      shell=$(field 7)
      case $shell in '' | */nologin | */false) shell=/bin/sh ;; esac
      unset DBUS_SESSION_BUS_ADDRESS MAIL XDG_RUNTIME_DIR
      [ -z "$SSH_TTY" ] || chown "$USER" "$SSH_TTY"
      (for stream in /proc/$$/fd/[012]; do [ ! -p "$stream" ] || chown "$USER" "$stream"; done) 2>/dev/null
      script='export SHELL="$0"; cd "$HOME" 2>/dev/null || cd /; '$script
      if setpriv --reuid=0 --regid=0 --init-groups true 2>/dev/null; then
        exec setpriv --reuid="$(field 3)" --regid="$(field 4)" --init-groups /bin/sh -c "$script" "$shell"
      fi
      exec su -s /bin/sh -c "$script" "$USER" "$shell"
      """;

  /** Records the process group under $id, unless {@link #INTERRUPT} came first. */
  private static final String REGISTER =
      """
      {
        for file in /run/intarsia/exec.*.*; do kill -0 "-${file##*.}" || rm -f "$file"; done
        read -r stat </proc/$$/stat && set -- ${stat##*)} && true >/run/intarsia/exec.$id.$3
      } 2>/dev/null
      [ ! -e /run/intarsia/interrupted.$id ] || exit 130
      """;

  private static final String INTERRUPT =
      """
      true >/run/intarsia/interrupted.$id
      for file in /run/intarsia/exec.$id.*; do group=${file##*.}; done
      for signal in INT TERM KILL; do
        kill -$signal "-$group" || exit 0
        for second in 1 2 3; do sleep 1; kill -0 "-$group" || exit 0; done
      done
      """;

  /** A command, or a shell if there are no words, for root. */
  public static GuestCommand of(List<String> words) {
    return new GuestCommand(words, null, null, List.of(), null);
  }

  /** Whether this is what sshd starts if it is given no command. */
  boolean isPlainShell() {
    return words.isEmpty() && directory == null && user == null && variables.isEmpty();
  }

  /** A terminal would merge the output streams and alter their bytes, so none may be redirected. */
  boolean needsTerminal() throws IOException {
    if (terminal != null) {
      return terminal;
    }
    return words.isEmpty()
        ? isTerminal(0)
        : isTerminal(0) && isTerminal(1) && isTerminal(2) && !isBackgroundJob();
  }

  static boolean isTerminal(int descriptor) throws IOException {
    Path link = Path.of("/proc/self/fd/" + descriptor);
    return Files.isSymbolicLink(link)
        && Files.readSymbolicLink(link)
            .toString()
            .matches("/dev/(pts/\\d+|tty\\w*|console|hvc\\d+)");
  }

  /** The kernel stops a background job that changes the terminal's mode. */
  private static boolean isBackgroundJob() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"), StandardCharsets.ISO_8859_1);
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    String group = fields[2];
    String foregroundGroup = fields[5];
    return !foregroundGroup.equals("-1") && !foregroundGroup.equals(group);
  }

  /** The content of the file from which {@link #script} takes the variables. */
  String exports() {
    return variables.stream()
        .map(each -> "export " + ShellQuoting.of(each) + "\n")
        .collect(Collectors.joining());
  }

  /**
   * The script for {@code /bin/sh} that becomes the command. It is an argument of ssh, which all
   * users of the host can see, so it does not contain the variables.
   *
   * @param exportsFile has {@link #exports} in the guest, and is deleted; null if there are none
   */
  String script(@Nullable String exportsFile) {
    if (exportsFile == null) {
      return scriptWith("");
    }
    return "INTARSIA_EXPORTS=$(cat %1$s && rm %1$s) || exit 125\nexport INTARSIA_EXPORTS\n"
            .formatted(ShellQuoting.of(exportsFile))
        + scriptWith("eval \"unset INTARSIA_EXPORTS; $INTARSIA_EXPORTS\"\n");
  }

  private String scriptWith(String exports) {
    StringBuilder script = new StringBuilder();
    if (directory != null) {
      script.append("set -- ").append(ShellQuoting.of(directory)).append('\n');
      script.append(
          """
          cd -- "$1" 2>/dev/null ||
            { echo "intarsia: cannot change to the directory $1 in the guest" >&2; exit 125; }
          """);
    }
    script.append(words.size() > 1 ? CHOOSE_SHELL : "shell=$SHELL\n").append("set -- \"$shell\"\n");
    script.append(exports).append("exec \"$1\" ");
    if (words.isEmpty()) {
      script.append("-l");
    } else {
      String line = words.size() == 1 ? words.getFirst() : ShellQuoting.of(words);
      script.append("-c ").append(ShellQuoting.of(line));
    }
    return user == null
        ? script.toString()
        : "user=%s script=%s\n%s"
            .formatted(ShellQuoting.of(user), ShellQuoting.of(script.toString()), SWITCH_USER);
  }

  /** The same for a command that {@link #interruptScript} can end. {@code id} is alphanumeric. */
  String interruptibleScript(String id, @Nullable String exportsFile) {
    return "id=" + id + "\n" + REGISTER + script(exportsFile);
  }

  /** Sends SIGINT to a command's process group, and stronger signals if that does not end it. */
  static String interruptScript(String id) {
    return "id=" + id + "\n" + INTERRUPT;
  }
}
