/**
 * Derives the definition of a restored VM from the stored one, which is untrusted. Changes nothing
 * on the host. The elements are described in <a href="https://libvirt.org/formatdomain.html">Domain
 * XML format</a>.
 */
@NullMarked
package io.intarsia.backup.restore.definition;

import org.jspecify.annotations.NullMarked;
