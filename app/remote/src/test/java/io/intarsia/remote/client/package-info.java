@NullMarked
package io.intarsia.remote.client;

import org.jspecify.annotations.NullMarked;
