package io.intarsia.remote.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/**
 * The names that servers of protocol version 2 read in requests. They ignore any other key, so a
 * request that has one must not reach them. The list is frozen: a new option needs no entry.
 */
final class Version2 {
  private static final Properties NAMES = load();

  private Version2() {}

  private static Properties load() {
    try (InputStream in = Version2.class.getResourceAsStream("version2.properties")) {
      Properties names = new Properties();
      names.load(Objects.requireNonNull(in));
      return names;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Takes a component of a record, or a constant of an enum. */
  static boolean reads(Class<?> type, String name) {
    return listed(type.getName().substring(type.getPackageName().length() + 1), name);
  }

  /** Whether clients of version 2 call an operation that has since become an option of another. */
  static boolean isRetired(String operation) {
    return listed("retired", operation);
  }

  private static boolean listed(String key, String name) {
    return List.of(NAMES.getProperty(key, "").split(" ", -1)).contains(name);
  }
}
