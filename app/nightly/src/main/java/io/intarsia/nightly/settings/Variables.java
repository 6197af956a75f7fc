package io.intarsia.nightly.settings;

import io.intarsia.library.reference.NearestName;
import io.intarsia.nightly.settings.EnvironmentFile.Variable;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings in INTARSIA_STORE and the INTARSIA_BACKUP variables. The environment overrides the
 * file of variables, unless it merely repeats it.
 */
final class Variables {
  private static final String PREFIX = "INTARSIA_BACKUP_";
  private static final Map<String, Key> SETTINGS =
      Map.ofEntries(
          Map.entry("INTARSIA_STORE", Key.STORE),
          Map.entry(PREFIX + "VERIFY", Key.VERIFY),
          Map.entry(PREFIX + "GC", Key.GC),
          Map.entry(PREFIX + "PRE_COMMAND", Key.PRE_COMMAND),
          Map.entry(PREFIX + "POST_COMMAND", Key.POST_COMMAND),
          Map.entry(PREFIX + "TEST_BOOT", Key.TEST_BOOT),
          Map.entry(PREFIX + "PUSH", Key.PUSH));
  private static final Map<String, CommandOptions> OPTIONS =
      Map.of(
          PREFIX + "OPTIONS", CommandOptions.BACKUP,
          PREFIX + "PUSH_OPTIONS", CommandOptions.PUSH,
          PREFIX + "TEST_BOOT_OPTIONS", CommandOptions.TEST_BOOT);

  /** The variables that decide which stores and servers the job reaches, and how it logs in. */
  private static final Pattern SIGNIFICANT =
      Pattern.compile(
          "INTARSIA_(STORE|TOKEN|INSECURE|HOST_CONFIG|(KEY|SSH)_COMMAND|BACKUP_\\w+)|LIBVIRT_DEFAULT_URI"
              + "|(RCLONE|AWS|AZURE|GOOGLE|OS|OCI|SSL_CERT)_\\w+|(?i:(https?|no)_proxy)");

  /** The significant variables whose values do not come from the file. */
  final Set<String> inherited = new TreeSet<>();

  final Assignments found = new Assignments();

  /** The job's environment, with the file's variables added. */
  final Map<String, String> environment;

  /**
   * @param file null to read only the environment
   */
  Variables(@Nullable Path file, Map<String, String> given) {
    environment = new HashMap<>(given);
    Map<String, Variable> inFile = file == null ? Map.of() : EnvironmentFile.read(file, found);
    // In this order, --store among the options overrides INTARSIA_STORE.
    Map<String, String> values = new TreeMap<>(Comparator.reverseOrder());
    new TreeMap<>(given)
        .forEach((name, value) -> values.put(EnvironmentFile.canonical(name), value));
    inFile.forEach((name, variable) -> values.putIfAbsent(name, variable.value()));
    values.forEach((name, value) -> {
      Variable origin = inFile.get(name);
      if (origin != null && origin.isOriginOf(value)) {
        environment.put(name, plain(name, origin.value()));
        read(name, origin.value(), origin);
      } else {
        read(name, value.replace("\r\n", "\n").replace('\r', '\n'), null);
        if (!value.isEmpty() && isSignificant(name, value)) {
          inherited.add(name);
        }
      }
    });
  }

  /** The home directory holds tokens and rclone's remotes, and sudo may keep the caller's. */
  private static boolean isSignificant(String name, String value) {
    Path home = Path.of(System.getProperty("user.home"));
    return switch (name) {
      case "HOME" -> !Path.of(value).equals(home);
      case "XDG_CONFIG_HOME" -> !Path.of(value).equals(home.resolve(".config"));
      default -> SIGNIFICANT.matcher(name).matches();
    };
  }

  /** The value without a comment. In a command, the shell recognizes comments itself. */
  private static String plain(String name, String value) {
    String text = value.replace(String.valueOf(OptionWords.CONTINUED), "");
    return (name.endsWith("_COMMAND") ? text : text.replaceAll("(?m)(^#|\\s#|#\\s).*", "")).strip();
  }

  private void read(String name, String value, @Nullable Variable origin) {
    String source = source(name, origin, 0);
    Key key = SETTINGS.get(name);
    CommandOptions options = OPTIONS.get(name);
    if (key != null) {
      String text = plain(name, value);
      text = key.isCommand() || key == Key.STORE || key == Key.PUSH ? text : bare(text);
      if (!text.isEmpty()) {
        found.add(null, key, origin == null ? key.text() : name, List.of(text), source);
      }
    } else if (options != null) {
      OptionWords words = new OptionWords(value);
      if (words.hasUnmatchedQuote()) {
        found.problem(source, name + " has an unmatched quote");
      }
      if (origin == null && words.mayHideOptions()) {
        found.problem(source, "a comment hides several options; give it a line of its own");
      }
      options.read(words.words(), line -> source(name, origin, line), found);
    } else if (name.startsWith(PREFIX)) {
      Set<String> known = new HashSet<>(SETTINGS.keySet());
      known.addAll(OPTIONS.keySet());
      found.problem(source, "unknown setting " + name + NearestName.question(name, known));
    }
  }

  /** A word such as {@code yes} or {@code 5%}, in which a number sign can only begin a comment. */
  private static String bare(String text) {
    return text.replaceFirst("(?s)#.*", "").replaceAll("[\"'\u00A0]", "").strip();
  }

  private static String source(String name, @Nullable Variable origin, int line) {
    return origin == null ? "$" + name : origin.file() + ":" + (origin.line() + line);
  }
}
