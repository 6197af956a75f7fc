package io.intarsia.cluster.peer;

/** A part of an object, as reads ask for it and caches keep it. Objects never change. */
public record ObjectRange(String object, long position, int length) {

  /** The range with this {@link #name}. Its object has dashes for slashes. */
  public static ObjectRange named(String name) {
    int length = name.lastIndexOf('-');
    int position = name.lastIndexOf('-', length - 1);
    if (position < 1) {
      throw new IllegalArgumentException("invalid range name: " + name);
    }
    return new ObjectRange(
        name.substring(0, position),
        Long.parseLong(name, position + 1, length, 10),
        Integer.parseInt(name, length + 1, name.length(), 10));
  }

  /** As caches name their files. */
  public String name() {
    return object.replace('/', '-') + "-" + position + "-" + length;
  }

  /** Equal on all nodes, also for the range that was made from the name. */
  long hash() {
    long hash = 0;
    for (int i = 0; i < object.length(); i++) {
      char c = object.charAt(i);
      hash = (hash ^ (c == '/' ? '-' : c)) * 0x100000001B3L;
    }
    return mixed(mixed(hash + position) + length);
  }

  /** Spreads a number over 64 bits (the last step of SplitMix64). */
  static long mixed(long value) {
    long z = value + 0x9E3779B97F4A7C15L;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
