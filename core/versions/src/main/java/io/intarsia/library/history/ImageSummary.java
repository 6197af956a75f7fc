package io.intarsia.library.history;

import io.intarsia.catalog.ImageDetails;
import java.util.List;

/**
 * An entry in the list of images.
 *
 * @param defaultVersion the version that the bare name refers to
 * @param virtualBytes the disk size of the default version
 * @param created the creation time of the default version, in RFC 3339 format
 * @param damagedVersions the versions in which the last verification or repair found lost data, in
 *     ascending order
 * @param details the permissions, description, labels and lock
 * @param id unique within the store and unchanged by renaming; 0 if unknown
 * @param pinned whether a user has pinned the default version, so that new versions are held back
 */
public record ImageSummary(
    String name,
    String owner,
    int versions,
    int defaultVersion,
    long virtualBytes,
    String created,
    boolean locked,
    List<Integer> damagedVersions,
    ImageDetails details,
    long id,
    boolean pinned) {}
