/** Tests of merging databases of a system. */
@NullMarked
package io.intarsia.maintain.rebase;

import org.jspecify.annotations.NullMarked;
