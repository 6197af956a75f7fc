package io.intarsia.maintain.agent;

import java.io.IOException;

/** What {@code statfs} says about a file system. */
public record Space(long allBytes, long freeBytes, long freeFiles, boolean isReadOnly) {
  public static Space of(ImageFiles files, String path) throws IOException {
    Reply reply = files.call(Call.STATFS, path);
    return new Space(reply.number(), reply.number(), reply.number(), reply.number() != 0);
  }
}
