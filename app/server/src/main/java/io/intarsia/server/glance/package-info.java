/**
 * OpenStack's Image API, version 2: the library as clouds know image services. An image with data
 * is a version of the library, whose rights decide who may do what with it.
 */
@NullMarked
package io.intarsia.server.glance;

import org.jspecify.annotations.NullMarked;
