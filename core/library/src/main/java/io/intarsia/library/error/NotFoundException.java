package io.intarsia.library.error;

/** A name leads to nothing that the user may see: no file, disk, live image, account or token. */
public class NotFoundException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public NotFoundException(String message) {
    super(message);
  }
}
