/** Tests of what a rebase requests from apt. */
@NullMarked
package io.intarsia.maintain.rebase.dpkg;

import org.jspecify.annotations.NullMarked;
