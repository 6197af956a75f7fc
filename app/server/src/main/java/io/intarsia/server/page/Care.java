package io.intarsia.server.page;

import org.jspecify.annotations.Nullable;

/**
 * Work that keeps a store in good order.
 *
 * @param kind such as {@code gc}
 * @param last the last time that it was done, or null if no job says so
 */
public record Care(String kind, @Nullable ShownJob last) {
  /** What it does. */
  public String what() {
    return switch (kind) {
      case "gc" -> "frees the space of unreferenced data";
      case "verify" -> "reads all data and checks it for damage";
      default -> "repacks data for faster reads";
    };
  }
}
