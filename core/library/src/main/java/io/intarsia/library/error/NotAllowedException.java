package io.intarsia.library.error;

/** The user may not do that. Others may. */
public final class NotAllowedException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public NotAllowedException(String message) {
    super(message);
  }
}
