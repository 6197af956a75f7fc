package io.intarsia.library.view;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The chunk locations of one block map segment, in disk order. Gaps are zeros. */
final class SegmentPlaces {
  private record Place(long disk, int length, Fingerprint chunk, int from) {}

  private final long start;
  private final List<Place> places = new ArrayList<>();

  private SegmentPlaces(long start) {
    this.start = start;
  }

  static SegmentPlaces load(BlockMap map, long segment) throws IOException {
    SegmentPlaces loaded = new SegmentPlaces(segment);
    map.visitChunks(
        segment,
        segment + 1,
        (disk, chunk, from, length) -> loaded.places.add(new Place(disk, length, chunk, from)));
    return loaded;
  }

  /** Where the segment begins on the disk. */
  long start() {
    return start;
  }

  int size() {
    return places.size();
  }

  long disk(int i) {
    return places.get(i).disk();
  }

  int length(int i) {
    return places.get(i).length();
  }

  Fingerprint chunk(int i) {
    return places.get(i).chunk();
  }

  int from(int i) {
    return places.get(i).from();
  }

  /** Number of the first place that ends after the offset; {@link #size()} when there is none. */
  int firstEndingAfter(long offset) {
    return BinarySearch.first(
        0, places.size(), i -> places.get(i).disk() + places.get(i).length() > offset);
  }
}
