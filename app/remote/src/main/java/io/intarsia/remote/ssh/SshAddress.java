package io.intarsia.remote.ssh;

import io.intarsia.library.error.LibraryException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A store on another host.
 *
 * @param login {@code [USER@]HOST}, with an IPv6 address in brackets
 * @param port 0 to leave it to ssh's configuration
 * @param path absolute, or relative to the home directory if it starts with {@code /~/}
 */
public record SshAddress(String login, int port, String path) {
  /** Neither the user nor the host can start with a hyphen or contain shell syntax. */
  private static final Pattern URL =
      Pattern.compile(
          "(?i)ssh:/{1,2}((?:\\w[\\w.@-]*@)?(?:\\w[\\w.-]*|\\[[0-9a-f:.]+]))"
              + "(?::([1-9]\\d{0,4}))?(/\\P{Cntrl}+)");

  private static final Pattern COMMAND = Pattern.compile("intarsia --store '(.*)' serve-ssh");
  private static final String QUOTE = "'\\''";
  private static final int MAX_PORT = 65_535;

  /**
   * Parses {@code ssh://[USER@]HOST[:PORT]/PATH}, or returns null for another scheme.
   *
   * @throws LibraryException if the URL is malformed
   */
  public static @Nullable SshAddress parse(String text) throws LibraryException {
    if (!text.regionMatches(true, 0, "ssh:/", 0, "ssh:/".length())) {
      return null;
    }
    Matcher url = URL.matcher(text);
    int port = url.matches() && url.group(2) != null ? Integer.parseInt(url.group(2)) : 0;
    if (!url.matches() || port > MAX_PORT) {
      throw new LibraryException(
          "invalid SSH URL '"
              + text.replaceFirst(":/(?!/)", "://")
              + "': expected ssh://[USER@]HOST[:PORT]/PATH");
    }
    return new SshAddress(url.group(1), port, url.group(3));
  }

  /** The arguments for ssh. */
  List<String> arguments() {
    return arguments("intarsia --store '" + directory().replace("'", QUOTE) + "' serve-ssh");
  }

  /** The arguments with which ssh runs a shell command on the store's host. */
  public List<String> arguments(String command) {
    List<String> words = new ArrayList<>(List.of("-T"));
    if (port != 0) {
      words.addAll(List.of("-p", Integer.toString(port)));
    }
    words.addAll(List.of("--", login.replaceAll("[\\[\\]]", ""), command));
    return words;
  }

  /** The store's path, as the remote login names it. */
  public String directory() {
    return path.replaceFirst("^/~/", "./");
  }

  /** The store that a client's remote command names; null for any other command. */
  public static @Nullable String storeOf(String command) {
    Matcher words = COMMAND.matcher(command);
    return words.matches() ? words.group(1).replace(QUOTE, "'") : null;
  }

  @Override
  public String toString() {
    return "ssh://" + login + (port == 0 ? "" : ":" + port) + path;
  }
}
