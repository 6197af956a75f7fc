package io.intarsia.packages.registry;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.packages.files.InvalidFileException;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A key of a hive. Names are matched without regard to case. */
public final class Key {
  private static final int NAME = 76;
  private static final int LATIN1_NAME = 0x20;
  private static final int LIST_HEADER_BYTES = 4;

  private final Hive hive;
  private final long cell;
  private final byte[] record;

  Key(Hive hive, long cell) throws IOException {
    this.hive = hive;
    this.cell = cell;
    this.record = hive.record(cell, "nk", NAME);
  }

  public String name() throws IOException {
    boolean isLatin1 = (LittleEndian.u16(record, 2) & LATIN1_NAME) != 0;
    return hive.name(cell, NAME, LittleEndian.u16(record, 72), isLatin1);
  }

  /** The key at a path such as {@code Microsoft\Windows} below this one, or null. */
  public @Nullable Key find(String path) throws IOException {
    Key key = this;
    for (String name : path.split("\\\\", -1)) {
      key = key.subkey(name);
      if (key == null) {
        return null;
      }
    }
    return key;
  }

  /** A damaged subkey is an error only if it could be the one that is wanted. */
  private @Nullable Key subkey(String name) throws IOException {
    InvalidFileException damage = null;
    for (long each : subkeys()) {
      try {
        Key key = new Key(hive, each);
        if (key.name().equalsIgnoreCase(name)) {
          return key;
        }
      } catch (InvalidFileException e) {
        damage = damage == null ? e : damage;
      }
    }
    if (damage != null) {
      throw damage;
    }
    return null;
  }

  /** Visits all subkeys. If some are damaged, it visits the others before it fails. */
  public void visitSubkeys(IoConsumer<Key> visitor) throws IOException {
    InvalidFileException damage = null;
    for (long each : subkeys()) {
      try {
        visitor.accept(new Key(hive, each));
      } catch (InvalidFileException e) {
        damage = damage == null ? e : damage;
      }
    }
    if (damage != null) {
      throw damage;
    }
  }

  private long[] subkeys() throws IOException {
    if (LittleEndian.u32(record, 20) == 0) {
      return new long[0];
    }
    LongStream.Builder cells = LongStream.builder();
    addList(LittleEndian.u32(record, 28), true, cells);
    return cells.build().toArray();
  }

  /** An {@code ri} cell lists other lists. {@code lf} and {@code lh} have a hint after each key. */
  private void addList(long list, boolean isTop, LongStream.Builder cells) throws IOException {
    byte[] header = hive.read(list, 0, LIST_HEADER_BYTES);
    String kind = Hive.signature(header);
    int stride =
        switch (kind) {
          case "li", "ri" -> 4;
          case "lf", "lh" -> 8;
          default -> throw Hive.damaged(list);
        };
    long[] entries = hive.references(list, LIST_HEADER_BYTES, LittleEndian.u16(header, 2), stride);
    if (!kind.equals("ri")) {
      Arrays.stream(entries).forEach(cells);
    } else if (isTop) {
      for (long each : entries) {
        addList(each, false, cells);
      }
    } else {
      throw Hive.damaged(list);
    }
  }

  public Values values() throws IOException {
    long count = LittleEndian.u32(record, 36);
    return new Values(
        hive,
        count == 0 ? new long[0] : hive.references(LittleEndian.u32(record, 40), 0, count, 4));
  }
}
