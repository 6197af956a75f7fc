/**
 * Base classes for commands that need more than a store, such as QEMU, libvirt, mounts, downloads
 * or a listening socket. The commands are in one subpackage for each help topic.
 */
@NullMarked
package io.intarsia.cli.command;

import org.jspecify.annotations.NullMarked;
