package io.intarsia.command;

import java.util.List;

/**
 * What the help of a command says.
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

  /** What it says of an option. */
  public Option option(String name) {
    return options.stream()
        .filter(option -> option.name().equals(name))
        .findFirst()
        .orElse(new Option(name, "", false));
  }
}
