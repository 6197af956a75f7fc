/** Names and attributes of files, in a database with a journal. */
@NullMarked
package io.intarsia.directory.names;

import org.jspecify.annotations.NullMarked;
