package io.intarsia.packages.reader;

import org.jspecify.annotations.Nullable;

/** A cache that keeps nothing. */
final class NoFacts implements Facts {
  @Override
  public byte @Nullable [] find(String id) {
    return null;
  }

  @Override
  public void keep(String id, byte[] fact) {}

  @Override
  public Facts digests(String algorithm) {
    return this;
  }

  @Override
  public Facts ofFormat(String name) {
    return this;
  }
}
