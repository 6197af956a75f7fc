@NullMarked
package io.intarsia.server.http;

import org.jspecify.annotations.NullMarked;
