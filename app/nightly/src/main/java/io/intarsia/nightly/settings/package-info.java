/** The settings of the nightly job, from nightly.toml and the INTARSIA_BACKUP variables. */
@NullMarked
package io.intarsia.nightly.settings;

import org.jspecify.annotations.NullMarked;
