package io.intarsia.library.transfer;

/**
 * What a push sent.
 *
 * @param sentChunks chunks that went over
 * @param sentBytes bytes that these and all else took on the way
 * @param knownChunks chunks that were named to the receiver, which had them
 */
public record PushResult(Received received, long sentChunks, long sentBytes, long knownChunks) {}
