package io.intarsia.command.report;

import io.intarsia.catalog.Gap;
import java.util.List;
import java.util.Optional;

/** What an element of a JSON list says about the parts that were not examined. */
public record NotExaminedKeys(Optional<List<String>> notExamined, Optional<List<Gap>> gaps) {
  public static final NotExaminedKeys NONE =
      new NotExaminedKeys(Optional.empty(), Optional.empty());
}
