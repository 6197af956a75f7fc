/** The order of versions, one class for each family of package managers. */
@NullMarked
package io.intarsia.packages.order;

import org.jspecify.annotations.NullMarked;
