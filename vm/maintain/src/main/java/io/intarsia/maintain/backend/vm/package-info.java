/** The default back end: a small VM, built from the host's kernel and programs. */
@NullMarked
package io.intarsia.maintain.backend.vm;

import org.jspecify.annotations.NullMarked;
