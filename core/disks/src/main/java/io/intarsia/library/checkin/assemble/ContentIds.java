package io.intarsia.library.checkin.assemble;

import io.intarsia.library.manifest.ContentId;
import io.intarsia.store.chunk.Fingerprint;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The IDs of a plan's contents, at 33 bytes each; 65 in an encrypted store. */
final class ContentIds {
  private final byte[] kinds;
  private final Column fingerprints;
  private final Column sha256s;

  ContentIds(int count) {
    kinds = new byte[count];
    fingerprints = new Column(count);
    sha256s = new Column(count);
  }

  void set(int content, ContentId id) {
    kinds[content] = (byte) id.kind().code();
    fingerprints.set(content, id.fingerprint());
    sha256s.set(content, id.sha256());
  }

  ContentId get(int content) {
    return switch (kinds[content]) {
      case 0 -> ContentId.UNKNOWN;
      case 1 -> ContentId.EMPTY;
      case 2 -> ContentId.ofChunk(require(content), sha256s.get(content));
      default -> ContentId.ofList(require(content));
    };
  }

  private Fingerprint require(int content) {
    Fingerprint fingerprint = fingerprints.get(content);
    if (fingerprint == null) {
      throw new IllegalStateException("content " + content + " has no fingerprint");
    }
    return fingerprint;
  }

  /** Optional fingerprints, in pages that are allocated on first use. */
  private static final class Column {
    private static final int PAGE_ROWS = 256;

    private final byte[][] pages;
    private final BitSet present = new BitSet();

    Column(int rows) {
      pages = new byte[Math.ceilDiv(rows, PAGE_ROWS)][];
    }

    void set(int row, @Nullable Fingerprint fingerprint) {
      present.set(row, fingerprint != null);
      if (fingerprint != null) {
        if (pages[row / PAGE_ROWS] == null) {
          pages[row / PAGE_ROWS] = new byte[PAGE_ROWS * Fingerprint.LENGTH];
        }
        fingerprint.write(pages[row / PAGE_ROWS], row % PAGE_ROWS * Fingerprint.LENGTH);
      }
    }

    @Nullable Fingerprint get(int row) {
      return present.get(row)
          ? Fingerprint.read(pages[row / PAGE_ROWS], row % PAGE_ROWS * Fingerprint.LENGTH)
          : null;
    }
  }
}
