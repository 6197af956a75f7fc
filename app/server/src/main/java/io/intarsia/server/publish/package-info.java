/** Serves versions to other tools: the only routes to images that need no login. */
@org.jspecify.annotations.NullMarked
package io.intarsia.server.publish;
