/** Tests of the agent's client. */
@NullMarked
package io.intarsia.maintain.agent;

import org.jspecify.annotations.NullMarked;
