package io.intarsia.library.record;

import java.util.List;

/**
 * The declaration of a tagged field; see docs/internals/formats/record.md. A name is never reused
 * with another meaning.
 *
 * @param type any that Jackson maps to JSON, such as a record, which may gain components later
 * @param isRequired whether a release that does not know the field must refuse the record
 */
public record RecordField<T>(String name, Class<T> type, boolean isRequired) {
  /** The required fields that this release understands. */
  static final List<RecordField<?>> REQUIRED = List.of();

  static final String REQUIRED_MARK = "!";

  /** Its key in the stored object. */
  String key() {
    return isRequired ? REQUIRED_MARK + name : name;
  }
}
