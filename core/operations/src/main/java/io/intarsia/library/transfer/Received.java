package io.intarsia.library.transfer;

import io.intarsia.library.release.HoldReason;
import org.jspecify.annotations.Nullable;

/**
 * A received version.
 *
 * @param name the image name in the receiving store
 * @param added false if the image already had this version
 * @param held why it is a candidate there, if this transfer has made or left it one
 */
public record Received(String name, int version, boolean added, @Nullable HoldReason held) {}
