package io.intarsia.command.store;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.Setting;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.NearestName;
import io.intarsia.store.StoreSettings;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

public final class ConfigCommand extends LibraryCommand {
  private static final int KEY_WIDTH = 18;
  private static final int VALUE_WIDTH = 7;

  private final Argument<String> key =
      optionalParameter(
          "KEY", Setting.keys(), "The setting to show or change. Default: show all settings.");
  private final Argument<String> value =
      optionalParameter("VALUE", "The new value, such as '6', '2MiB', '20%', 'off' or 'read'.");

  private @Nullable Setting setting;
  private long number;

  public ConfigCommand(Intarsia program) {
    super(
        program,
        "Show or change the store's settings.",
        "Without arguments, lists each setting with its value and meaning. Changes to frame.size,"
            + " pack.size and compression.level apply only to new data; old data is not"
            + " rewritten.");
    examples(
        "intarsia config", "intarsia config compression.level 6", "intarsia config gc.auto 20%");
  }

  @Override
  protected void check() {
    String keyName = key.orNull();
    if (keyName == null) {
      return;
    }
    Setting found = Setting.of(keyName);
    if (found == null) {
      String suggestion = NearestName.question(keyName, Setting.keys());
      throw program.wrongUsage(
          "unknown setting '"
              + keyName
              + "'"
              + (suggestion.isEmpty()
                  ? "; run 'intarsia config' to list the settings"
                  : suggestion));
    }
    setting = found;
    if (!value.isAbsent()) {
      try {
        number = found.parse(value.get());
      } catch (TypeConversionException e) {
        throw program.wrongUsage(String.valueOf(e.getMessage()));
      }
    }
  }

  @Override
  protected LibraryServices open() throws IOException {
    if (setting == Setting.ACCEPT_DECRYPTED) {
      program.stores().acceptPlainStore();
    }
    return super.open();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    Setting selected = setting;
    StoreSettings settings =
        selected == null || value.isAbsent() ? library.settings() : change(library, selected);
    printResult(() -> values(settings), text -> print(text, settings));
    return ExitStatus.DONE;
  }

  private StoreSettings change(LibraryServices library, Setting changed) throws IOException {
    try {
      return library.changeSettings(settings -> changed.with(settings, number));
    } catch (IllegalArgumentException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  private void print(TextOutput text, StoreSettings settings) throws IOException {
    for (Setting each : Setting.values()) {
      if (setting == each) {
        text.line(each.text(settings));
      } else if (setting == null) {
        String line =
            each.key() + " ".repeat(KEY_WIDTH - each.key().length()) + each.text(settings);
        text.line(
            line
                + " ".repeat(Math.max(1, KEY_WIDTH + VALUE_WIDTH - line.length()))
                + each.meaning());
      }
    }
  }

  private Map<String, Object> values(StoreSettings settings) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (Setting each : setting == null ? List.of(Setting.values()) : List.of(setting)) {
      values.put(each.key(), each.isText() ? each.text(settings) : each.value(settings));
    }
    return values;
  }
}
