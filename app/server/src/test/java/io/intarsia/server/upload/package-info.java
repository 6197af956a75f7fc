@NullMarked
package io.intarsia.server.upload;

import org.jspecify.annotations.NullMarked;
