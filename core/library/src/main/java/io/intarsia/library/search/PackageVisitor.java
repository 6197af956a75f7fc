package io.intarsia.library.search;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import java.io.IOException;

/** Takes packages as they are found. */
@FunctionalInterface
public interface PackageVisitor {
  /**
   * @param version that has the package
   */
  void found(ImageReference version, InstalledPackage each) throws IOException;
}
