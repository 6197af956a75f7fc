package io.intarsia.formats.filesystem;

import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import java.io.IOException;

/** Joins the ascending pieces of a file into extents that are as long as possible. */
public final class ExtentJoiner {
  private final ExtentVisitor visitor;
  private long start;
  private long length;
  private Extent.Kind kind = Extent.Kind.ZERO;
  private long place;

  public ExtentJoiner(ExtentVisitor visitor) {
    this.visitor = visitor;
  }

  /** Takes the components of an {@link Extent}. The piece may be empty. */
  public void add(long fileOffset, long count, Extent.Kind how, long diskOffset)
      throws IOException {
    boolean follows = length > 0 && fileOffset == start + length && how == kind;
    if (!follows || (kind == Extent.Kind.PLAIN && diskOffset != place + length)) {
      finish();
      start = fileOffset;
      kind = how;
      place = diskOffset;
    }
    length += count;
  }

  /** Hands on the last extent. */
  public void finish() throws IOException {
    if (length > 0) {
      visitor.extent(new Extent(start, length, kind, place));
      length = 0;
    }
  }
}
