package io.intarsia.library.index;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.Varint;
import java.io.IOException;

/** Reads numbers and bytes sequentially from an index part. */
final class IndexReader {
  private final IndexPages.Bytes bytes;
  private int at;

  IndexReader(IndexPages.Bytes bytes, int at) {
    this.bytes = bytes;
    this.at = at;
  }

  int u8() throws IOException {
    return bytes.u8(at++);
  }

  long varint() throws IOException {
    long value = 0;
    int shift = 0;
    while (true) {
      int next = u8();
      value |= (next & 0x7fL) << shift;
      if (next < 0x80) {
        return value;
      }
      shift += 7;
    }
  }

  int number() throws IOException {
    return Math.toIntExact(varint());
  }

  long signed() throws IOException {
    return Varint.unzigzag(varint());
  }

  /** A length, then that many bytes. */
  byte[] bytes() throws IOException {
    return raw(number());
  }

  Fingerprint fingerprint() throws IOException {
    return Fingerprint.read(raw(Fingerprint.LENGTH), 0);
  }

  private byte[] raw(int length) throws IOException {
    byte[] read = bytes.read(at, length);
    at += length;
    return read;
  }
}
