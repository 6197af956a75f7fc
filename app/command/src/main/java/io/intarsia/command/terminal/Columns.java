package io.intarsia.command.terminal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The layout of a text table: each column has a heading and derives its cell from an item. */
public final class Columns<T> {
  private final List<String> headings = new ArrayList<>();
  private final List<Function<T, ? extends @Nullable Object>> cells = new ArrayList<>();
  private final StringBuilder alignments = new StringBuilder();

  public Columns<T> left(String heading, Function<T, ? extends @Nullable Object> cell) {
    return add('l', heading, cell);
  }

  /** Adds a column unless it would be empty for all of these items. */
  public Columns<T> leftIfAny(String heading, Function<T, String> cell, Collection<T> items) {
    return items.stream().map(cell).allMatch(String::isEmpty) ? this : left(heading, cell);
  }

  public Columns<T> right(String heading, Function<T, ? extends @Nullable Object> cell) {
    return add('r', heading, cell);
  }

  private Columns<T> add(
      char alignment, String heading, Function<T, ? extends @Nullable Object> cell) {
    alignments.append(alignment);
    headings.add(heading);
    cells.add(cell);
    return this;
  }

  /** Prints the headings and one row per item. A null cell is left empty. */
  public void print(TextOutput text, Iterable<T> items) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(headings.toArray(String[]::new));
    for (T item : items) {
      rows.add(
          cells.stream()
              .map(cell -> Objects.toString(cell.apply(item), ""))
              .toArray(String[]::new));
    }
    text.table(rows, alignments.toString());
  }
}
