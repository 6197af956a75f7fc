/**
 * Deflate that gives the very bytes that zlib gives, in every release and on every machine: stored
 * files are made again with it. The libraries of the host may give others.
 *
 * <p>Written after zlib 1.2.13 by Jean-loup Gailly and Mark Adler, with its names where that helps.
 */
@NullMarked
package io.intarsia.formats.deflate;

import org.jspecify.annotations.NullMarked;
