/** Tests of merging lines and settings. */
@NullMarked
package io.intarsia.maintain.rebase.text;

import org.jspecify.annotations.NullMarked;
