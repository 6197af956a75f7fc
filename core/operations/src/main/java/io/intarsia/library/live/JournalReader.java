package io.intarsia.library.live;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.Journals.Entry;
import io.intarsia.store.session.Journals.Head;
import java.io.IOException;
import java.util.List;

/** Reads and checks journals. */
public record JournalReader(Workspace workspace, Journals journals) {
  /** A commit or a takeover has deleted entries while they were being read. */
  public static final class TrimmedException extends LibraryException {
    TrimmedException(DamagedException cause) {
      super("the live image has changed while its journal was being read; try again", cause);
    }
  }

  /**
   * Visits, in order, the writes that a base with the layers below {@code firstLayer} lacks.
   *
   * @throws DamagedException if an entry is damaged or missing
   */
  public void read(Head head, int firstLayer, JournalBatch.Visitor visitor) throws IOException {
    long[] next = {0};
    try {
      journals.visit(
          head,
          firstLayer,
          entry -> {
            requireNext(head, next[0], entry.number());
            decode(head, entry, visitor);
            next[0] = entry.number() + 1;
          });
      requireNext(head, next[0], head.end());
    } catch (DamagedException e) {
      throw wasTrimmed(head, firstLayer) ? new TrimmedException(e) : e;
    }
  }

  private static void requireNext(Head head, long expected, long found) throws DamagedException {
    if (expected != 0 && expected != found) {
      throw new DamagedException("journal/" + head.live(), "entry " + expected + " is missing");
    }
  }

  private void decode(Head head, Entry entry, JournalBatch.Visitor visitor) throws IOException {
    String name = JournalBatch.name(head.live(), entry.number(), entry.layer());
    byte[] stored =
        entry.size() > 0 && entry.size() <= JournalBatch.MAX_BYTES ? journals.read(entry) : null;
    if (stored == null) {
      throw new DamagedException(name, "its object is missing or has the wrong size");
    }
    JournalBatch.decode(name, stored, workspace.keys(), head.diskBytes(), visitor);
  }

  private boolean wasTrimmed(Head head, int firstLayer) throws IOException {
    workspace.closeCatalog(); // so that it has the latest records
    return journals.heads(List.of(head.live())).stream()
            .noneMatch(now -> now.first() == head.first())
        || workspace.catalog().liveImages().stream()
            .noneMatch(live -> live.id() == head.live() && live.firstLayer() == firstLayer);
  }
}
