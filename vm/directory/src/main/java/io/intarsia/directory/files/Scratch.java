package io.intarsia.directory.files;

import io.intarsia.bytes.ThreadBuffer;

/**
 * One reusable array per thread, for copying between a request and a disk. A new array for each
 * request of 1 MiB would fill the young generation every two dozen requests.
 */
final class Scratch {
  static final ThreadBuffer BUFFER = new ThreadBuffer();

  private Scratch() {}
}
