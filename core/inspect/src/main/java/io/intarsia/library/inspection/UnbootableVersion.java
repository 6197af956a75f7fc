package io.intarsia.library.inspection;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A version whose system does not find its root file system or a required mount.
///
/// @param version the default version
/// @param lastGood the image's latest earlier version that passes the [boot
///   check](edit.md#the-boot-check)
/// @param problems what the system does not find
public record UnbootableVersion(
    String image, int version, @Nullable Integer lastGood, List<String> problems) {}
