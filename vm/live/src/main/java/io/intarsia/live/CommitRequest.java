package io.intarsia.live;

import io.intarsia.library.reference.ImageReference;
import org.jspecify.annotations.Nullable;

/**
 * What a commit of a live image makes.
 *
 * @param image to add the version to; null for that of the version that the live image stands on
 * @param message free text for people, or null
 * @param derivedFrom the version that the new one counts as made from; null for the one that the
 *     live image stands on
 * @param keepDefault whether the bare name goes on meaning the version that it meant before
 */
public record CommitRequest(
    @Nullable String image,
    @Nullable String message,
    @Nullable ImageReference derivedFrom,
    boolean keepDefault) {}
