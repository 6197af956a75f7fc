/** The partitions and volumes of a live image, as disks. */
@NullMarked
package io.intarsia.maintain.disk;

import org.jspecify.annotations.NullMarked;
