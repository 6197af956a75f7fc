/** Shares package lists, downloads and repacked packages among the images of one command. */
@NullMarked
package io.intarsia.maintain.cache;

import org.jspecify.annotations.NullMarked;
