/** Tests of merging account files. */
@NullMarked
package io.intarsia.maintain.rebase.accounts;

import org.jspecify.annotations.NullMarked;
