package io.intarsia.backup.offsite;

import java.io.IOException;

/** Repeats an idempotent call to another store if the connection breaks. */
public interface Retry {
  @FunctionalInterface
  interface Call<T> {
    T run() throws IOException;
  }

  <T> T whileBroken(Call<T> call) throws IOException;
}
