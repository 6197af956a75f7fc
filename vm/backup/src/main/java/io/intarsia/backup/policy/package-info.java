/** The settings, retention and recording of backups. */
@NullMarked
package io.intarsia.backup.policy;

import org.jspecify.annotations.NullMarked;
