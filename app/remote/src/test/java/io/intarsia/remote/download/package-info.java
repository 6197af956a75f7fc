@NullMarked
package io.intarsia.remote.download;

import org.jspecify.annotations.NullMarked;
