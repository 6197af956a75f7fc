/** The catalog in a file of SQLite. See docs/internals/formats/catalog.md. */
@NullMarked
package io.intarsia.catalog.sqlite;

import org.jspecify.annotations.NullMarked;
