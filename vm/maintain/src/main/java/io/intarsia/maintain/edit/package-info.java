/** Runs a command on the files of an image and makes a new version of what it did. */
@NullMarked
package io.intarsia.maintain.edit;

import org.jspecify.annotations.NullMarked;
