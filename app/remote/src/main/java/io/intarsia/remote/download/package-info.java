/** Downloads and verifies images from web servers. Only the command line uses it to fetch URLs. */
@NullMarked
package io.intarsia.remote.download;

import org.jspecify.annotations.NullMarked;
