package io.intarsia.live;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;

/** A live image at one moment: its record, and what its files say. */
public record LiveState(LiveRecord record, LiveImage image) {
  /**
   * Names this state, for somebody who decides on it and acts later. A commit, writes that take
   * more space and a new live image of the same name each have another mark.
   */
  public String mark() {
    return record.id() + "." + record.firstLayer() + "." + image.writtenBytes();
  }

  /** Whether a mark is one of this live image, in any of its states. */
  public boolean isSameImage(String mark) {
    return mark.startsWith(record.id() + ".");
  }

  /**
   * Asked before something is done that was decided on an earlier look.
   *
   * @throws LibraryException if this state has another mark
   */
  public void require(String seen) throws LibraryException {
    if (!mark().equals(seen)) {
      throw new LibraryException(
          (isSameImage(seen)
                  ? "the live image '" + record.name() + "' was written to or committed"
                  : "another live image has taken the name '" + record.name() + "'")
              + " since you last viewed it, so nothing was done: check its current state and try again");
    }
  }
}
