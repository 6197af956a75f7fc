package io.intarsia.formats.partition;

import java.util.List;
import java.util.Map;

/**
 * What a {@link VolumeManager} found.
 *
 * @param problems by member name. A member without one is fully described by the volumes
 * @param mirrors lets the copies of a mirrored file share its stored content
 */
public record Assembly(
    List<Volume> volumes, Map<String, String> problems, List<MirrorPair> mirrors) {}
