/** The library for several users: puts together what the packages below have. */
@NullMarked
package io.intarsia.server;

import org.jspecify.annotations.NullMarked;
