/**
 * What needs an operator's attention: the lines of the start page, and the causes of notifications.
 */
@NullMarked
package io.intarsia.server.attention;

import org.jspecify.annotations.NullMarked;
