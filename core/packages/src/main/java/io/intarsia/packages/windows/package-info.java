/** What the registry says about a Windows installation: its edition, host name and programs. */
@NullMarked
package io.intarsia.packages.windows;

import org.jspecify.annotations.NullMarked;
