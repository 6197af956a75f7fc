package io.intarsia.server.page;

import org.jspecify.annotations.Nullable;

/**
 * A line of a chart.
 *
 * @param address that its name leads to, or null
 * @param value to be compared with {@code most}, the longest bar
 * @param text what it says in figures
 */
public record Bar(String name, @Nullable Address address, long value, long most, String text) {
  /** Of the chart, for SVG. What is there at all can be seen. */
  public String width() {
    if (value == 0 || most == 0) {
      return "0";
    }
    return Math.max(0.4, Math.round(1000.0 * value / most) / 10.0) + "%";
  }
}
