/**
 * The base classes of commands, the global options, and access to the store and the output. The
 * commands that work on a library are in one subpackage for each help topic.
 */
@NullMarked
package io.intarsia.command;

import org.jspecify.annotations.NullMarked;
