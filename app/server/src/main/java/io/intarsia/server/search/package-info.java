/** What the text in the search field means, and the best images, files and packages for it. */
@NullMarked
package io.intarsia.server.search;

import org.jspecify.annotations.NullMarked;
