/** The client of the agent, a Python program that makes the system calls on an image's files. */
@NullMarked
package io.intarsia.maintain.agent;

import org.jspecify.annotations.NullMarked;
