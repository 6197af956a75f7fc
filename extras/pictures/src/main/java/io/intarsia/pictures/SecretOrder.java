package io.intarsia.pictures;

/**
 * Puts numbers in an order that only the key tells, and gives each a secret sign: the shuffle of
 * Fisher and Yates, in place. The highest bits of a word choose the place, the lowest the sign.
 */
final class SecretOrder {
  private final SecretNumbers random;

  SecretOrder(SecretNumbers random) {
    this.random = random;
  }

  void hide(float[] numbers) {
    for (int i = numbers.length - 1; i >= 0; i--) {
      long word = random.at(i);
      int other = (int) Math.unsignedMultiplyHigh(word, i + 1L);
      float here = numbers[other];
      numbers[other] = numbers[i];
      numbers[i] = (word & 1) == 0 ? here : -here;
    }
  }

  void restore(float[] numbers) {
    for (int i = 0; i < numbers.length; i++) {
      long word = random.at(i);
      int other = (int) Math.unsignedMultiplyHigh(word, i + 1L);
      float here = (word & 1) == 0 ? numbers[i] : -numbers[i];
      numbers[i] = numbers[other];
      numbers[other] = here;
    }
  }
}
