/** Tests of the commands of {@code intarsia help servers}. */
@NullMarked
package io.intarsia.interop.servers;

import org.jspecify.annotations.NullMarked;
