package io.intarsia.packages.rpm;

import java.io.IOException;

/** Takes the headers of packages, in any order. */
@FunctionalInterface
interface HeaderVisitor {
  void header(byte[] header) throws IOException;
}
