package io.intarsia.formats.filesystem;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The features of one file system by name, including those that its reader does not know. */
public final class FeatureSet {
  private final Set<String> names = new LinkedHashSet<>();

  public FeatureSet add(String name) {
    names.add(name);
    return this;
  }

  public FeatureSet addIf(boolean isPresent, String name) {
    return isPresent ? add(name) : this;
  }

  /**
   * Adds a feature for each bit that is set. One without a name is called "FIELD bit N".
   *
   * @param bitNames separated by spaces, from bit 0 on; {@code -} skips a bit
   */
  public FeatureSet addBits(String field, long bits, String bitNames) {
    String[] known = bitNames.split(" ", -1);
    for (long rest = bits; rest != 0; rest &= rest - 1) {
      int bit = Long.numberOfTrailingZeros(rest);
      add(bit < known.length && !known[bit].equals("-") ? known[bit] : field + " bit " + bit);
    }
    return this;
  }

  /** The features that are not among the given ones. */
  List<String> except(List<String> others) {
    return names.stream().filter(name -> !others.contains(name)).toList();
  }
}
