package io.intarsia.library.manifest;

import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;

/**
 * A reason why the listing of a file system may differ from what its guest sees.
 *
 * @param detail text for messages, which no decision depends on; may be empty
 */
public record ListingGap(Cause cause, String detail) {

  /** The kinds of gaps. */
  public enum Cause {
    /** Some files or directories could not be read. The detail is the error. */
    READ_ERROR(0),

    /** A log was not replayed, or the system is hibernated. */
    UNAPPLIED_CHANGES(1),

    /** Some files are listed, but their data is encrypted or is not on the disk. */
    ABSENT_DATA(2),

    /** The file system may be stale. The detail names the other formats that were found. */
    SECOND_SIGNATURE(3);

    private final int code;

    Cause(int code) {
      this.code = code;
    }

    /** A cause that a later release has added counts as an error. */
    private static Cause ofCode(int code) {
      for (Cause each : values()) {
        if (each.code == code) {
          return each;
        }
      }
      return READ_ERROR;
    }
  }

  void write(BodyWriter body) {
    body.u8(cause.code);
    Texts.write(body, detail);
  }

  static ListingGap read(BodyReader body) throws InvalidObjectException {
    return new ListingGap(Cause.ofCode(body.u8()), Texts.read(body));
  }
}
