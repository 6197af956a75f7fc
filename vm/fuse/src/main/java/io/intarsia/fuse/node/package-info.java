/** Files and directories of a mounted tree. */
@NullMarked
package io.intarsia.fuse.node;

import org.jspecify.annotations.NullMarked;
