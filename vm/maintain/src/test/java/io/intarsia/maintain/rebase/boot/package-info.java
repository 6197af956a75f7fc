/** Tests of generating files. */
@NullMarked
package io.intarsia.maintain.rebase.boot;

import org.jspecify.annotations.NullMarked;
