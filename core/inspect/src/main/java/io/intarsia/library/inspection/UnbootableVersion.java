package io.intarsia.library.inspection;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version whose system does not find its root file system or a required mount.
 *
 * @param lastGood the number of the image's latest earlier version without these problems, or null
 * @param problems one clause for each
 */
public record UnbootableVersion(
    String image, int version, @Nullable Integer lastGood, List<String> problems) {}
