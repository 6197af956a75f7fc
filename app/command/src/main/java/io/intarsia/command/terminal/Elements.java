package io.intarsia.command.terminal;

import java.io.IOException;
import java.util.function.Consumer;

/** A list that {@link JsonOutput} prints as it is produced, so that its length does not matter. */
@FunctionalInterface
public interface Elements<T> {
  void forEach(Consumer<T> out) throws IOException;
}
