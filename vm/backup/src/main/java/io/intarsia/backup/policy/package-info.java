/** One VM's backup as a whole: its settings, its outcome, retention and recording. */
@NullMarked
package io.intarsia.backup.policy;

import org.jspecify.annotations.NullMarked;
