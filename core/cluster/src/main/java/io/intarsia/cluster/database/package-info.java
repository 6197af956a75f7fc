/** The state in PostgreSQL: values, the list of blobs, locks and sessions. */
@NullMarked
package io.intarsia.cluster.database;

import org.jspecify.annotations.NullMarked;
