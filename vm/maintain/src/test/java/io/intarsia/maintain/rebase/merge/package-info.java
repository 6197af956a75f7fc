/** Tests of merging file trees. */
@NullMarked
package io.intarsia.maintain.rebase.merge;

import org.jspecify.annotations.NullMarked;
