/**
 * OpenStack's Image API (Glance), version 2. An image with data is a version in the library, and
 * the library's permissions apply to it.
 */
@NullMarked
package io.intarsia.server.glance;

import org.jspecify.annotations.NullMarked;
