/** Makes a base appear with the image's volumes, host name, machine ID and accounts. */
@NullMarked
package io.intarsia.maintain.rebase.identity;

import org.jspecify.annotations.NullMarked;
