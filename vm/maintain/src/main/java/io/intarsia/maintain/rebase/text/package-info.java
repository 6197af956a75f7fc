/** Three-way merges of lines, settings and kernel arguments. */
@NullMarked
package io.intarsia.maintain.rebase.text;

import org.jspecify.annotations.NullMarked;
