/** A store that many hosts share: large blobs on S3, everything small in PostgreSQL. */
@NullMarked
package io.intarsia.cluster;

import org.jspecify.annotations.NullMarked;
