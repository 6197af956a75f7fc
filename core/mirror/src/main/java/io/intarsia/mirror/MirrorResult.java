package io.intarsia.mirror;

/**
 * What an update or a restore has done.
 *
 * @param isDamaged whether the store has damage, or was restored from an incomplete mirror
 */
public record MirrorResult(
    long copiedFiles, long copiedBytes, long deletedFiles, boolean isDamaged) {}
