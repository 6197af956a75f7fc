@NullMarked
package io.intarsia.server.glance;

import org.jspecify.annotations.NullMarked;
