package io.intarsia.formats.image.mapped;

import io.intarsia.bytes.ByteSource;

/** Where a run of a disk lies. */
public sealed interface Mapping {

  /** Bytes of the run that are known, at least 1. */
  long length();

  /** A run stored contiguously in a source, starting at {@code place}. */
  record Stored(ByteSource source, long place, long length) implements Mapping {}

  /** A run in one compressed block; {@code place} is as in {@link PackedBlocks#read}. */
  record Packed(PackedBlocks blocks, long place, long length) implements Mapping {}

  record Zero(long length) implements Mapping {}

  /** Not in this image: bytes of its parent, or zeros when it has none. */
  record Absent(long length) implements Mapping {}
}
