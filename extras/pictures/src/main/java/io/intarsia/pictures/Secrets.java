package io.intarsia.pictures;

import javax.crypto.SecretKey;

/** The keys of one sensing of a picture, each for one purpose. */
record Secrets(PictureKey key, String id) {
  SecretOrder order(Level level) {
    return new SecretOrder(numbers("order " + level.plane() + " " + level.number()));
  }

  Check check() {
    return new Check(numbers("check"));
  }

  SecretKey seal() {
    return key.derive(id, "seal");
  }

  private SecretNumbers numbers(String purpose) {
    return new SecretNumbers(key.derive(id, purpose));
  }
}
