package io.intarsia.pictures;

import java.util.Arrays;

/**
 * Whole numbers in few bits: an adaptive arithmetic coder, the same on every machine. A number is
 * its length in bits, the bits below its highest one, and its sign;
 * docs/internals/formats/picture.md has the details. Writer and reader narrow one range, each in
 * its own way.
 */
abstract sealed class NumberCoder permits NumberWriter, NumberReader {
  /** The longest number, without its sign. */
  static final int MAX_BITS = 24;

  private static final int ODDS_BITS = 12;
  private static final short EVEN = 1 << (ODDS_BITS - 1);
  private static final int LEARNING = 5;

  /** Lengths of the two numbers before, added up, which tell what length is likely. */
  private static final int CONTEXTS = 16;

  /** Numbers whose next bit is learnt; the bits below are as good as random. */
  private static final int LEARNT = 4;

  private static final int HIGHEST_BYTE = 0xff << 24;

  private final short[] lengths = new short[CONTEXTS * (MAX_BITS + 1)];
  private final short[] details = new short[LEARNT * (MAX_BITS + 1)];
  private int last;
  private int beforeLast;

  /** The range, unsigned, both ends in it. */
  int low;

  int high = -1;

  NumberCoder() {
    Arrays.fill(lengths, EVEN);
    Arrays.fill(details, EVEN);
  }

  /** How many bytes so many numbers can have. */
  static int maxBytes(int numbers) {
    return Long.BYTES * (numbers + 2);
  }

  /** Writes a bit, or reads one; it is 0 up to the middle of the range. */
  abstract int choose(int bit, int middle);

  /** Writes or reads the highest byte, which both ends of the range have in common. */
  abstract void shift();

  private int bit(int bit, int odds) {
    int middle = low + ((high - low) >>> ODDS_BITS) * odds;
    int chosen = choose(bit, middle);
    if (chosen == 0) {
      high = middle;
    } else {
      low = middle + 1;
    }
    while (((low ^ high) & HIGHEST_BYTE) == 0) {
      shift();
      low <<= 8;
      high = high << 8 | 0xff;
    }
    return chosen;
  }

  private int learntBit(int bit, short[] all, int index) {
    int odds = all[index];
    int chosen = bit(bit, odds);
    all[index] =
        (short)
            (chosen == 0
                ? odds + (((1 << ODDS_BITS) - odds) >> LEARNING)
                : odds - (odds >> LEARNING));
    return chosen;
  }

  /** Writes the number and returns it, or reads one, whatever the argument is. */
  final int code(int number) {
    int magnitude = Math.abs(number);
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(magnitude);
    int context = Math.min(CONTEXTS - 1, last + beforeLast) * (MAX_BITS + 1);
    int length = 0;
    while (length < MAX_BITS && learntBit(length < bits ? 1 : 0, lengths, context + length) == 1) {
      length++;
    }
    beforeLast = last;
    last = length;
    if (length == 0) {
      return 0;
    }
    int value = 1;
    for (int shift = length - 2; shift >= 0; shift--) {
      int wanted = magnitude >>> shift & 1;
      int next =
          value < LEARNT ? learntBit(wanted, details, length * LEARNT + value) : bit(wanted, EVEN);
      value = value << 1 | next;
    }
    return bit(number < 0 ? 1 : 0, EVEN) == 0 ? value : -value;
  }
}
