/** What a back end provides: a kernel that sees an image's disk, and an agent that runs on it. */
@NullMarked
package io.intarsia.maintain.backend;

import org.jspecify.annotations.NullMarked;
