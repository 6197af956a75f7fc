/**
 * The network of an image's programs: QEMU's user-mode network behind a filter that keeps them from
 * the host's loopback and link-local addresses.
 */
@NullMarked
package io.intarsia.boot.network;

import org.jspecify.annotations.NullMarked;
