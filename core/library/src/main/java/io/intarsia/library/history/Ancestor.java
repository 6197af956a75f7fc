package io.intarsia.library.history;

/**
 * A version that another one was made from, directly or not.
 *
 * @param removed whether it has been removed since
 */
public record Ancestor(String image, int version, boolean removed) {
  /** {@code NAME@V}. */
  @Override
  public String toString() {
    return image + "@" + version;
  }
}
