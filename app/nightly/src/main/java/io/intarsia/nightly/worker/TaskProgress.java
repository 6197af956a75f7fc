package io.intarsia.nightly.worker;

import io.intarsia.command.terminal.Sizes;

/**
 * How far a worker has got with its task.
 *
 * @param what its current activity
 * @param totalBytes -1 if unknown
 */
public record TaskProgress(String what, long doneBytes, long totalBytes) {
  /** The form that docs/internals/formats/nightly.md specifies. */
  public String text() {
    if (totalBytes <= 0) {
      return doneBytes == 0 ? "" : Sizes.text(doneBytes);
    }
    int percent = (int) Math.min(100, 100.0 * doneBytes / totalBytes);
    return percent + "% (" + Sizes.text(doneBytes) + " of " + Sizes.text(totalBytes) + ")";
  }
}
