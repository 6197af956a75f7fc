/** Renumbers users and groups, and merges account files and other files of keyed records. */
@NullMarked
package io.intarsia.maintain.rebase.accounts;

import org.jspecify.annotations.NullMarked;
