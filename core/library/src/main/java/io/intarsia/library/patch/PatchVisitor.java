package io.intarsia.library.patch;

import java.io.IOException;

/** Takes files that differ, one by one. */
@FunctionalInterface
public interface PatchVisitor {
  void file(FilePatch patch) throws IOException;
}
