/** Large blobs on S3. */
@NullMarked
package io.intarsia.cluster.object;

import org.jspecify.annotations.NullMarked;
