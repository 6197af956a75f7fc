package io.intarsia.packages;

import java.io.IOException;

/** Takes packages as a reader finds them. */
@FunctionalInterface
public interface PackageSink {
  void add(InstalledPackage found) throws IOException;
}
