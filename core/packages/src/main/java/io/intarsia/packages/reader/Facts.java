package io.intarsia.packages.reader;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A cache of what was parsed from each content. */
public interface Facts {

  /** The cached facts of a content, or null. */
  byte @Nullable [] find(String id) throws IOException;

  void keep(String id, byte[] fact) throws IOException;

  /** A separate cache, for a format whose files may also be read as another one. */
  Facts ofFormat(String name);

  /** A separate cache, for the digests that an algorithm yields. */
  Facts digests(String algorithm);
}
