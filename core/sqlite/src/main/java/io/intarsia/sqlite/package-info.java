/** Databases in files of SQLite, below the parts that keep something there. */
@NullMarked
package io.intarsia.sqlite;

import org.jspecify.annotations.NullMarked;
