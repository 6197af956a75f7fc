package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.table.LongColumn;
import java.util.Arrays;

/**
 * The first path found for each content, used to look up the same path in another version. Only
 * hashes of names are kept, so a lookup may return a different file. Takes up to 12 bytes per
 * content and directory.
 */
public final class FileNames {
  /** The directory of an unnamed content, and the parent of a root. */
  public static final int NONE = -1;

  private final LongColumn parent = new LongColumn();
  private final LongColumn directoryHash = new LongColumn();
  private final LongColumn directoryFuzzyHash = new LongColumn();
  private final LongColumn directoryOf = new LongColumn();
  private final LongColumn hashOf = new LongColumn();
  private final LongColumn fuzzyHashOf = new LongColumn();

  public static int hash(byte[] name) {
    return Arrays.hashCode(name);
  }

  /** A hash that is equal for names that differ only in digits, such as version numbers. */
  public static int fuzzyHash(byte[] name) {
    int hash = 1;
    boolean inNumber = false;
    for (byte each : name) {
      boolean isDigit = each >= '0' && each <= '9';
      if (!isDigit || !inNumber) {
        hash = 31 * hash + (isDigit ? '0' : each);
      }
      inNumber = isDigit;
    }
    return hash;
  }

  /** Adds a directory, in {@link #NONE} for a root, and returns its number. */
  int addDirectory(int inDirectory, byte[] name) {
    parent.add(inDirectory);
    directoryHash.add(hash(name));
    directoryFuzzyHash.add(fuzzyHash(name));
    return parent.size() - 1;
  }

  /** Names the next content. */
  void addContent(int inDirectory, byte[] name) {
    directoryOf.add(inDirectory);
    hashOf.add(hash(name));
    fuzzyHashOf.add(fuzzyHash(name));
  }

  void truncate(int contents) {
    directoryOf.truncate(contents);
    hashOf.truncate(contents);
    fuzzyHashOf.truncate(contents);
  }

  /** The directory in which a content has its name, or {@link #NONE}. */
  public int directoryOf(int content) {
    return content < directoryOf.size() ? directoryOf.getInt(content) : NONE;
  }

  public int hashOf(int content) {
    return hashOf.getInt(content);
  }

  public int fuzzyHashOf(int content) {
    return fuzzyHashOf.getInt(content);
  }

  /** The parent of a directory; {@link #NONE} for a root. */
  public int parent(int directory) {
    return parent.getInt(directory);
  }

  public int directoryHash(int directory) {
    return directoryHash.getInt(directory);
  }

  public int directoryFuzzyHash(int directory) {
    return directoryFuzzyHash.getInt(directory);
  }
}
