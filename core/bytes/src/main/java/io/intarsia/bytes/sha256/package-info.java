/** SHA-256 of many messages at once, in the lanes of vector registers where that is faster. */
@NullMarked
package io.intarsia.bytes.sha256;

import org.jspecify.annotations.NullMarked;
