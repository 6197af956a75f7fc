package io.intarsia.store;

/** The location of a chunk or object: a byte range in an uncompressed frame. */
public record Place(FrameId frame, int offset, int length) {
  /** The stored size, estimated from the frame's compression ratio. */
  public double storedLength() {
    return (double) length * frame.storedLength() / frame.plainLength();
  }

  /** Whether this is a full chunk with a frame of its own. */
  public boolean isSmallFrame(int chunkSize) {
    return length == chunkSize && frame.plainLength() == chunkSize;
  }
}
