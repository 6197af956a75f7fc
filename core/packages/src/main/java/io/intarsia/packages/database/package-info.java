/** Readers of the databases that package managers of systems keep. */
@NullMarked
package io.intarsia.packages.database;

import org.jspecify.annotations.NullMarked;
