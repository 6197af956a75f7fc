package io.intarsia.packages.filter;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an OpenVEX document says about one vulnerability.
 *
 * @param place the file and JSON Pointer, for messages
 * @param names the vulnerability's name, followed by its aliases
 * @param suppresses whether the status is {@code not_affected} or {@code fixed}
 */
record VexStatement(
    String place, List<String> names, List<Product> products, boolean suppresses, Instant time) {

  /** A product or subcomponent; without a URL, it matches nothing. */
  record Product(@Nullable Purl url, List<Product> subcomponents) {
    private boolean is(Component component) {
      return url != null && component.is(url);
    }

    private boolean covers(Component component) {
      return (subcomponents.isEmpty()
              || subcomponents.stream().anyMatch(each -> each.is(component)))
          && (is(component) || (url != null && component.isPartOf(url)));
    }
  }

  boolean covers(Component component) {
    return products.stream().anyMatch(product -> product.covers(component));
  }
}
