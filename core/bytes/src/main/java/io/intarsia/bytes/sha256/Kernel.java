package io.intarsia.bytes.sha256;

/**
 * A multi-buffer implementation of SHA-256.
 *
 * @param cost the time for one block in every lane, as a multiple of the JDK's time for one block
 */
record Kernel(String name, int lanes, double cost, Code code) {
  /** The same kernel, but a batch leaves no range to the JDK. */
  Kernel forAllRanges() {
    return new Kernel(name, lanes, 0, code);
  }

  @FunctionalInterface
  interface Code {
    /**
     * Hashes ranges of the data, without checking their bounds.
     *
     * @param ranges triples of an offset, a length and the index of the digest
     */
    void hash(byte[] data, int[] ranges, byte[] digests);
  }
}
