package io.intarsia.packages.reader;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.PackageSink;
import java.io.IOException;

/** Reads what a file says of packages. */
@FunctionalInterface
interface PackageFormat {
  void read(ByteSource source, PackageSink packages) throws IOException;
}
