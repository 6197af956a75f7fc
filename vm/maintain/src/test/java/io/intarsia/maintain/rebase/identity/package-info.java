/** Tests of translating a base's identifiers. */
@NullMarked
package io.intarsia.maintain.rebase.identity;

import org.jspecify.annotations.NullMarked;
