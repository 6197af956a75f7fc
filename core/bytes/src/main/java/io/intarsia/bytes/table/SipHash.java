package io.intarsia.bytes.table;

/** The keyed pseudorandom function SipHash-2-4, for messages of one little-endian long. */
record SipHash(long key0, long key1) {
  private static final long LENGTH_BLOCK = (long) Long.BYTES << 56;

  long of(long message) {
    long v0 = key0 ^ 0x736f6d6570736575L;
    long v1 = key1 ^ 0x646f72616e646f6dL;
    long v2 = key0 ^ 0x6c7967656e657261L;
    long v3 = key1 ^ 0x7465646279746573L ^ message;
    // two rounds for the message, two for its length, and four to finish
    for (int round = 0; round < 8; round++) {
      if (round == 2) {
        v0 ^= message;
        v3 ^= LENGTH_BLOCK;
      } else if (round == 4) {
        v0 ^= LENGTH_BLOCK;
        v2 ^= 0xff;
      }
      v0 += v1;
      v2 += v3;
      v1 = Long.rotateLeft(v1, 13) ^ v0;
      v3 = Long.rotateLeft(v3, 16) ^ v2;
      v0 = Long.rotateLeft(v0, 32) + v3;
      v2 += v1;
      v1 = Long.rotateLeft(v1, 17) ^ v2;
      v3 = Long.rotateLeft(v3, 21) ^ v0;
      v2 = Long.rotateLeft(v2, 32);
    }
    return v0 ^ v1 ^ v2 ^ v3;
  }
}
