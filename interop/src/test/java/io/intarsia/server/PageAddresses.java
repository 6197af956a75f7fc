package io.intarsia.server;

import java.util.List;

/** The addresses of all web pages, for the test that opens each. */
public final class PageAddresses {
  private PageAddresses() {}

  /** Such as {@code images/{image}}; without those that only take forms. */
  public static List<String> all() {
    return Pages.ALL.stream()
        .filter(page -> page.method().equals("GET"))
        .map(page -> String.join("/", page.path().parts()))
        .distinct()
        .toList();
  }

  /** The addresses whose forms are shown again after a mistake. */
  public static List<String> ofForms() {
    return Pages.ALL.stream()
        .filter(page -> page.again() != null)
        .map(page -> String.join("/", page.path().parts()))
        .toList();
  }
}
