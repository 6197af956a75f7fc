/** Sessions, locks, condemned packs. Specified in docs/internals/formats/session.md. */
@NullMarked
package io.intarsia.store.session;

import org.jspecify.annotations.NullMarked;
