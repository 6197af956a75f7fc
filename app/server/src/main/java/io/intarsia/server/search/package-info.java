/** Interprets search queries and ranks the matching images, files and packages. */
@NullMarked
package io.intarsia.server.search;

import org.jspecify.annotations.NullMarked;
