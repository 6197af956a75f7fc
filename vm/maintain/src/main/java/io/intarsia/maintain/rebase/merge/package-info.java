/** Plans the three-way merge of file trees, and applies the plan. */
@NullMarked
package io.intarsia.maintain.rebase.merge;

import org.jspecify.annotations.NullMarked;
