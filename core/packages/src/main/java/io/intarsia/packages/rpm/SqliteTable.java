package io.intarsia.packages.rpm;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.packages.files.InvalidFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Reads the last column of an SQLite table without native code or a host file. Specified in
 * SQLite's "Database File Format".
 */
final class SqliteTable {
  private static final byte[] MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
  private static final int DATABASE_HEADER_BYTES = 100;
  private static final int INTERIOR = 5;
  private static final int LEAF = 13;
  private static final int INTERIOR_HEADER_BYTES = 12;
  private static final int LEAF_HEADER_BYTES = 8;
  private static final int NAME = 1;
  private static final int ROOT = 3;

  private final SqlitePages pages;
  private long pagesLeft;

  private SqliteTable(SqlitePages pages) {
    this.pages = pages;
    this.pagesLeft = pages.count();
  }

  static boolean isDatabase(byte[] magic) {
    return Arrays.equals(magic, MAGIC);
  }

  /** Visits the last column of each row. */
  static void read(SqlitePages pages, String table, HeaderVisitor values) throws IOException {
    long[] root = new long[1];
    new SqliteTable(pages)
        .walk(
            1,
            columns -> {
              if (columns.text(NAME).equals(table) && columns.text(0).equals("table")) {
                root[0] = columns.number(ROOT);
              }
            });
    if (root[0] == 0) {
      throw new InvalidFileException("the database has no table '" + table + "'");
    }
    new SqliteTable(pages).walk(root[0], columns -> values.header(columns.last()));
  }

  private void walk(long root, IoConsumer<Columns> visitor) throws IOException {
    ArrayDeque<Long> todo = new ArrayDeque<>();
    todo.push(root);
    while (!todo.isEmpty()) {
      long number = todo.pop();
      if (--pagesLeft < 0) {
        throw new InvalidFileException("corrupt SQLite database: its pages form a cycle");
      }
      byte[] page = pages.page(number);
      int start = number == 1 ? DATABASE_HEADER_BYTES : 0;
      int cells = BigEndian.u16(page, start + 3);
      boolean isLeaf = page[start] == LEAF;
      int pointers = start + (isLeaf ? LEAF_HEADER_BYTES : INTERIOR_HEADER_BYTES);
      if ((!isLeaf && page[start] != INTERIOR) || pointers + 2 * cells > page.length) {
        throw new InvalidFileException("page " + number + " is not a valid table page");
      }
      if (!isLeaf) {
        todo.push(BigEndian.u32(page, start + 8));
      }
      for (int i = cells - 1; i >= 0; i--) {
        int cell = BigEndian.u16(page, pointers + 2 * i);
        if (cell + Integer.BYTES > page.length) {
          throw new InvalidFileException("page " + number + " is damaged");
        }
        if (isLeaf) {
          visitor.accept(new Columns(record(new Varints(page, cell))));
        } else {
          todo.push(BigEndian.u32(page, cell));
        }
      }
    }
  }

  /** A record, with what did not fit into its page. */
  private byte[] record(Varints cell) throws IOException {
    long length = cell.next();
    cell.next();
    if (length < 0 || length > RpmDatabase.MAX_HEADER_BYTES) {
      throw new InvalidFileException("corrupt SQLite database: invalid row size " + length);
    }
    int usable = pages.usableBytes();
    int here = (int) length;
    if (length > usable - 35) {
      int least = (usable - 12) * 32 / 255 - 23;
      int rest = least + (int) ((length - least) % (usable - 4));
      here = rest <= usable - 35 ? rest : least;
    }
    byte[] record = new byte[(int) length];
    cell.copy(record, here);
    long next = here < length ? BigEndian.u32(cell.bytes(Integer.BYTES), 0) : 0;
    for (int done = here; done < length; ) {
      byte[] page = pages.page(next);
      int step = (int) Math.min(length - done, usable - Integer.BYTES);
      System.arraycopy(page, Integer.BYTES, record, done, step);
      done += step;
      next = BigEndian.u32(page, 0);
    }
    return record;
  }

  /** Reads numbers of up to 9 bytes, and bytes, one after the other. */
  private static final class Varints {
    private final byte[] bytes;
    private int at;

    Varints(byte[] bytes, int at) {
      this.bytes = bytes;
      this.at = at;
    }

    long next() throws InvalidFileException {
      long value = 0;
      for (int i = 0; i < 9; i++) {
        byte b = bytes(1)[0];
        if (i == 8) {
          return value << 8 | (b & 0xff);
        }
        value = value << 7 | (b & 0x7f);
        if (b >= 0) {
          break;
        }
      }
      return value;
    }

    byte[] bytes(int length) throws InvalidFileException {
      byte[] copy = new byte[length];
      copy(copy, length);
      return copy;
    }

    void copy(byte[] target, int length) throws InvalidFileException {
      if (length < 0 || length > bytes.length - at) {
        throw new InvalidFileException("corrupt SQLite database: a row extends past its page");
      }
      System.arraycopy(bytes, at, target, 0, length);
      at += length;
    }
  }

  /** The columns of a record. */
  private static final class Columns {
    private static final int TEXT = 13;
    private static final int[] NUMBER_BYTES = {0, 1, 2, 3, 4, 6, 8, 8, 0, 0, 0, 0};

    private final byte[] record;
    private final long[] types;

    Columns(byte[] record) throws InvalidFileException {
      this.record = record;
      Varints header = new Varints(record, 0);
      long end = header.next();
      long[] found = new long[8];
      int count = 0;
      while (header.at < end) {
        if (count == found.length) {
          throw new InvalidFileException("corrupt SQLite database: a row has too many columns");
        }
        found[count++] = header.next();
      }
      this.types = Arrays.copyOf(found, count);
    }

    private static long length(long type) {
      return type < NUMBER_BYTES.length ? NUMBER_BYTES[(int) Math.max(0, type)] : (type - 12) / 2;
    }

    private byte[] column(int index) throws InvalidFileException {
      long at = new Varints(record, 0).next();
      for (int i = 0; i < index && i < types.length; i++) {
        at += length(types[i]);
      }
      long length = index < types.length && index >= 0 ? length(types[index]) : -1;
      if (at < 0 || length < 0 || length > record.length - at) {
        throw new InvalidFileException("corrupt SQLite database: a column extends past its row");
      }
      return Arrays.copyOfRange(record, (int) at, (int) (at + length));
    }

    byte[] last() throws InvalidFileException {
      return column(types.length - 1);
    }

    String text(int index) throws InvalidFileException {
      return index < types.length && types[index] >= TEXT
          ? new String(column(index), StandardCharsets.UTF_8)
          : "";
    }

    long number(int index) throws InvalidFileException {
      long value = 0;
      for (byte b : column(index)) {
        value = value << 8 | (b & 0xff);
      }
      return value;
    }
  }
}
