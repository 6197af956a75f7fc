package io.intarsia.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A live image as the catalog knows it: a writable disk with a name. Its bytes lie elsewhere.
 *
 * @param id number of the record that made it
 * @param name unique among live images
 * @param owner who made it
 * @param created in whole milliseconds
 * @param virtualBytes size of the disk
 * @param base what it reads where nothing was written; null for zeros
 * @param firstLayer number of the first layer of its overlay that counts: the base has those before
 */
public record LiveEntry(
    long id,
    String name,
    String owner,
    Instant created,
    long virtualBytes,
    @Nullable LiveBase base,
    long firstLayer) {}
