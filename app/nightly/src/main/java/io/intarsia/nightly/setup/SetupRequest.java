package io.intarsia.nightly.setup;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.NearestName;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.Values;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** The keys and values of {@code nightly --set}. */
public final class SetupRequest {
  static final String TIME = "time";
  static final String TIMER = "timer";
  static final String ENCRYPT = "encrypt";
  static final String HOST_KEY = "host-key";
  static final String SMTP_USER = "smtp-user";
  static final String SMTP_PASSWORD = "smtp-password";
  static final String RECOVERY_KEY = "recovery-key";

  private static final List<String> NOT_IN_FILE =
      List.of(TIME, TIMER, ENCRYPT, HOST_KEY, SMTP_USER, SMTP_PASSWORD, RECOVERY_KEY);
  private static final String VM = "vm.";
  private static final int MAX_JSON_BYTES = 256 << 10;

  /** At least half of a recovery key, or most of any key alone, however it is grouped. */
  private static final Pattern KEY =
      Pattern.compile(
          "(\\p{XDigit}{8}[\\p{Pd}\\h\\v]+){3}\\p{XDigit}{8}|^[\\p{Pd}\\h\\v\\p{XDigit}]{48,}$");

  /** Most of a key without hyphens, pasted before or after other text. */
  private static final Pattern ATTACHED_KEY = Pattern.compile("^\\p{XDigit}{48}|\\p{XDigit}{48}$");

  /** These may end in another service's token, which cannot be told from such a key. */
  private static final List<String> WITH_TOKENS =
      Stream.of(
              Key.WEBHOOK,
              Key.PING,
              Key.PING_FAILURE,
              Key.BEFORE_JOB,
              Key.AFTER_JOB,
              Key.PRE_COMMAND,
              Key.POST_COMMAND)
          .map(Key::text)
          .toList();

  /**
   * A setting of nightly.toml.
   *
   * @param vm null for a general setting
   * @param values none to remove it
   */
  record Setting(@Nullable String vm, Key key, List<String> values) {}

  private final Map<String, List<String>> values = new LinkedHashMap<>();
  private final List<Setting> settings = new ArrayList<>();

  /**
   * @param arguments each is {@code KEY=VALUE}, or {@code -} for a JSON object in the stream
   */
  public SetupRequest(List<String> arguments, InputStream in) throws IOException {
    for (String argument : arguments) {
      String[] pair = argument.split(" *=", 2);
      if (argument.equals("-")) {
        readJson(in.readNBytes(MAX_JSON_BYTES));
      } else if (pair.length < 2) {
        requireNoKey("--set", argument);
        throw new LibraryException("expected --set KEY=VALUE, not '" + argument + "'");
      } else if (pair[0].equals(SMTP_PASSWORD)) {
        throw new LibraryException(
            "other users can read a command line; set smtp-password-file, or pass the password to '--set -'");
      } else if (pair[0].equals(RECOVERY_KEY)) {
        throw new LibraryException(
            "other users can read a command line; set key-file, or pass the key to '--set -'");
      } else {
        add(pair[0], pair[1]);
      }
    }
  }

  private void readJson(byte[] document) throws LibraryException {
    try (JsonParser in =
        JsonFactory.builder().build().createParser(ObjectReadContext.empty(), document)) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        throw invalidJson();
      }
      for (String name = in.nextName(); name != null; name = in.nextName()) {
        if (in.nextToken() == JsonToken.START_ARRAY) {
          add(name, "");
          while (in.nextToken() != JsonToken.END_ARRAY) {
            add(name, scalar(in));
          }
        } else {
          add(name, scalar(in));
        }
      }
      if (in.nextToken() != null) {
        throw invalidJson();
      }
    } catch (JacksonException _) {
      throw invalidJson(); // the parser's message may quote a password
    }
  }

  private static String scalar(JsonParser in) throws LibraryException {
    if (!in.currentToken().isScalarValue()) {
      throw invalidJson();
    }
    return in.currentToken() == JsonToken.VALUE_NULL ? "" : in.getString();
  }

  private static LibraryException invalidJson() {
    return new LibraryException(
        "expected one JSON object on standard input, such as {\"keep-daily\": 7, \"vm.db.skip\": true}");
  }

  /** In any other setting, a key would be quoted in messages, or passed to other programs. */
  private static void requireNoKey(String name, String text) throws LibraryException {
    boolean mayHaveToken = WITH_TOKENS.contains(name.substring(name.lastIndexOf('.') + 1));
    if (KEY.matcher(text.strip()).find()
        || (!mayHaveToken && ATTACHED_KEY.matcher(text.strip()).find())) {
      throw new LibraryException(
          "%s: this looks like the key of a store, which belongs only in a key file, or in the field 'Recovery key' of 'Restore from a mirror'"
              .formatted(name));
    }
  }

  private void add(String name, String value) throws LibraryException {
    requireNoKey("--set", name);
    if (!name.equals(RECOVERY_KEY) && !name.equals(SMTP_PASSWORD)) {
      requireNoKey(name, value);
    }
    List<String> list = values.get(name);
    if (list == null) {
      list = new ArrayList<>();
      values.put(name, list);
      if (!NOT_IN_FILE.contains(name)) {
        settings.add(setting(name, list));
      }
    }
    if (!value.isBlank()) {
      list.add(name.equals(SMTP_PASSWORD) ? value : value.strip());
    }
  }

  private static Setting setting(String name, List<String> values) throws LibraryException {
    int dot = name.lastIndexOf('.');
    String vm = name.startsWith(VM) && dot > VM.length() ? name.substring(VM.length(), dot) : null;
    String word = vm == null ? name : name.substring(dot + 1);
    Key key = Key.named(word);
    if (key == null || !key.text().equals(word)) {
      List<String> known = Stream.concat(Key.names().stream(), NOT_IN_FILE.stream()).toList();
      throw new LibraryException(
          "unknown setting '" + word + "'" + NearestName.question(word, known));
    }
    return new Setting(vm, key, values);
  }

  List<Setting> settings() {
    return settings;
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  List<String> list(String name) {
    return values.getOrDefault(name, List.of());
  }

  /** Empty if it is not given. */
  String text(String name) throws LibraryException {
    if (list(name).size() > 1) {
      throw new LibraryException(name + ": expected one value, not a list");
    }
    return String.join("", list(name));
  }

  boolean isTrue(String name) throws LibraryException {
    try {
      return has(name) && Values.isTrue(text(name));
    } catch (IllegalArgumentException e) {
      throw new LibraryException(name + ": " + e.getMessage(), e);
    }
  }
}
