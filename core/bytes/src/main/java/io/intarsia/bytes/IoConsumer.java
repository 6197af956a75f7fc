package io.intarsia.bytes;

import java.io.IOException;

/** A {@link java.util.function.Consumer} that may fail with an I/O error. */
@FunctionalInterface
public interface IoConsumer<T> {
  void accept(T value) throws IOException;
}
