package io.intarsia.live.move;

import io.intarsia.live.WriterHost;

/** Whose clients may use an {@link OwnedImage}. The specification lists the transitions. */
sealed interface Access {
  /** Nobody's. The first in line gets it. */
  record Free() implements Access {}

  /** Those of the owner. */
  record Local() implements Access {}

  /** Those of another host, which the {@link WriterHost} file names. */
  sealed interface Remote extends Access {
    WriterHost writer();
  }

  /** That host's requests are executed. */
  sealed interface InSession extends Remote {
    ForwardingSession session();
  }

  /** The writer cannot have taken the live image over. */
  record Forwarded(WriterHost writer, ForwardingSession session) implements InSession {}

  /** The writer may have written the record that takes it over. */
  record HandingOver(WriterHost writer, ForwardingSession session) implements InSession {}

  /** The writer has no session, as after a restart, and may have written that record. */
  record Suspended(WriterHost writer) implements Remote {}
}
