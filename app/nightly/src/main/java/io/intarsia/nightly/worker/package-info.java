/** The process that backs up VMs for the nightly job, and the messages between the two. */
@NullMarked
package io.intarsia.nightly.worker;

import org.jspecify.annotations.NullMarked;
