package io.intarsia.command.table;

import java.util.List;

/**
 * The help text of a command, for the API description.
 *
 * @param summary its first sentence
 */
public record CommandHelp(String summary, List<Option> options) {

  /**
   * An option.
   *
   * @param name without dashes
   * @param isFlag whether it has no value
   */
  public record Option(String name, String description, boolean isFlag) {}

  /** Whether there is an option of this name that has no value. */
  public boolean isFlag(String name) {
    return option(name).isFlag();
  }

  /** Returns the option with this name, or one with an empty description if there is none. */
  public Option option(String name) {
    return options.stream()
        .filter(option -> option.name().equals(name))
        .findFirst()
        .orElse(new Option(name, "", false));
  }
}
