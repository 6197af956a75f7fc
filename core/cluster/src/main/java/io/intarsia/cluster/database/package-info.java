/** What is small and what is decided: values, the list of blobs, locks, sessions. */
@NullMarked
package io.intarsia.cluster.database;

import org.jspecify.annotations.NullMarked;
