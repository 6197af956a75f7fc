package io.intarsia.library.checkin.plan;

import java.io.IOException;

/** A file system has more inodes or extents than planning may hold in memory. */
final class TooLargeException extends IOException {
  TooLargeException(String type) {
    super(type + ": too many files or extents for the available memory; stored as blocks");
  }
}
