package io.intarsia.command.terminal;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;

/**
 * The value of one option or parameter, available after the command line has been parsed.
 *
 * @param absent the value to use if the argument is not given; may be null
 */
public record Argument<T>(ArgSpec argument, @Nullable T absent) {
  /**
   * Returns the value.
   *
   * @throws NullPointerException if there is none
   */
  public T get() {
    return Objects.requireNonNull(orNull());
  }

  public T orElse(T other) {
    T value = orNull();
    return value == null ? other : value;
  }

  public @Nullable T orNull() {
    T value = argument.getValue();
    return value == null ? absent : value;
  }

  /** The values as they were typed. A {@code Path} loses the double slashes of an address. */
  public List<String> typed() {
    return argument.originalStringValues();
  }

  public boolean isAbsent() {
    return orNull() == null;
  }
}
