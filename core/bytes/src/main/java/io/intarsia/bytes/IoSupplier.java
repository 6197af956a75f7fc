package io.intarsia.bytes;

import java.io.IOException;

/** A {@link java.util.function.Supplier} that may fail with an I/O error. */
@FunctionalInterface
public interface IoSupplier<T> {
  T get() throws IOException;
}
