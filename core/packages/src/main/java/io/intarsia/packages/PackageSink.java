package io.intarsia.packages;

import java.io.IOException;

@FunctionalInterface
public interface PackageSink {
  void add(InstalledPackage found) throws IOException;
}
