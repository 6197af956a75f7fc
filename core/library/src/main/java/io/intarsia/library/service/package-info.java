/** What services keep in the store beside its images. */
@NullMarked
package io.intarsia.library.service;

import org.jspecify.annotations.NullMarked;
