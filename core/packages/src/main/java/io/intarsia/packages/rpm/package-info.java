/** Readers of rpm's databases: Berkeley DB, ndb and SQLite hold the same headers of packages. */
@NullMarked
package io.intarsia.packages.rpm;

import org.jspecify.annotations.NullMarked;
