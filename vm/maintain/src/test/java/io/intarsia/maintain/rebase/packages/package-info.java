/** Tests of the merge of one package. */
@NullMarked
package io.intarsia.maintain.rebase.packages;

import org.jspecify.annotations.NullMarked;
