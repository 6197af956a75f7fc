/** The file trees of stored versions, read in any order: for mounts. */
@NullMarked
package io.intarsia.library.tree;

import org.jspecify.annotations.NullMarked;
