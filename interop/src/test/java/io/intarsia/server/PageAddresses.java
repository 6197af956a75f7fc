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
}
