package io.intarsia.bytes;

import java.io.IOException;

/** A {@link java.util.function.Function} that may fail with an I/O error. */
@FunctionalInterface
public interface IoFunction<T, R> {
  R apply(T value) throws IOException;
}
