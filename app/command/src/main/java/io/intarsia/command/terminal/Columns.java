package io.intarsia.command.terminal;

import io.intarsia.bytes.text.NameList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a text table: each column has a heading and derives its cell from an item. If the
 * table is too wide, cells that are a {@link NameList} are shortened.
 */
public final class Columns<T> {
  private final List<Column<T>> columns = new ArrayList<>();

  private record Column<T>(
      String alignment,
      String heading,
      Function<T, ? extends @Nullable Object> cell,
      boolean wraps) {
    Object of(T item) {
      return Objects.requireNonNullElse(cell.apply(item), "");
    }
  }

  public Columns<T> left(String heading, Function<T, ? extends @Nullable Object> cell) {
    return add(new Column<>("l", heading, cell, false));
  }

  /** Adds a column unless it would be empty for all of these items. */
  public Columns<T> leftIfAny(String heading, Function<T, ?> cell, Collection<T> items) {
    return isEmpty(cell, items) ? this : left(heading, cell);
  }

  /** Like {@link #leftIfAny}, but a long list continues on further lines, and stays complete. */
  public Columns<T> wrappedIfAny(String heading, Function<T, NameList> cell, Collection<T> items) {
    return isEmpty(cell, items) ? this : add(new Column<>("l", heading, cell, true));
  }

  public Columns<T> right(String heading, Function<T, ? extends @Nullable Object> cell) {
    return add(new Column<>("r", heading, cell, false));
  }

  private boolean isEmpty(Function<T, ?> cell, Collection<T> items) {
    return items.stream().allMatch(item -> cell.apply(item).toString().isEmpty());
  }

  private Columns<T> add(Column<T> column) {
    columns.add(column);
    return this;
  }

  /** Prints the headings and one row per item. A null cell is left empty. */
  public void print(TextOutput text, Iterable<T> items) throws IOException {
    List<Object[]> cells = new ArrayList<>();
    cells.add(columns.stream().map(Column::heading).toArray());
    items.forEach(item -> cells.add(columns.stream().map(column -> column.of(item)).toArray()));
    Integer roomChars = roomForEachList(cells);
    List<String[]> rows = new ArrayList<>();
    cells.forEach(row -> rows.addAll(lines(row, text.shortening(), roomChars)));
    text.table(rows, columns.stream().map(Column::alignment).collect(Collectors.joining()));
  }

  /** Prints a table that has a row for each image. A terminal shows only its start. */
  public void printFirstRows(TextOutput text, List<T> items) throws IOException {
    List<T> shown = text.shortening().firstRows(items);
    print(text, shown);
    if (shown.size() < items.size()) {
      text.line("and " + Counts.text(items.size() - shown.size(), "more row", "more rows"));
    }
  }

  /** The width that is left for each column of lists, or null if the table fits as it is. */
  private @Nullable Integer roomForEachList(List<Object[]> rows) {
    int roomChars = Shortening.MAX_LINE_CHARS - TextOutput.GAP.length() * (columns.size() - 1);
    int listChars = 0;
    int lists = 0;
    for (int column = 0; column < columns.size(); column++) {
      int width = 0;
      boolean hasLists = false;
      for (Object[] row : rows) {
        width = Math.max(width, row[column].toString().length());
        hasLists |= row[column] instanceof NameList;
      }
      if (hasLists) {
        listChars += width;
        lists++;
      } else {
        roomChars -= width;
      }
    }
    return lists == 0 || listChars <= roomChars ? null : roomChars / lists;
  }

  private List<String[]> lines(Object[] row, Shortening shortening, @Nullable Integer roomChars) {
    List<List<String>> cells = new ArrayList<>();
    for (int column = 0; column < row.length; column++) {
      if (roomChars == null || !(row[column] instanceof NameList names)) {
        cells.add(List.of(row[column].toString()));
      } else if (columns.get(column).wraps) {
        cells.add(names.wrapped(Shortening.width(roomChars)));
      } else {
        cells.add(List.of(shortening.shorten(names, roomChars)));
      }
    }
    return IntStream.range(0, cells.stream().mapToInt(List::size).max().orElse(0))
        .mapToObj(line ->
            cells.stream()
                .map(cell -> line < cell.size() ? cell.get(line) : "")
                .toArray(String[]::new))
        .toList();
  }
}
