/** Reaches a store over SSH; see docs/internals/formats/ssh.md. */
@NullMarked
package io.intarsia.remote.ssh;

import org.jspecify.annotations.NullMarked;
