package io.intarsia.backup.libvirt;

import io.intarsia.library.error.LibraryException;
import java.util.stream.Collectors;

/** libvirt refuses a command, or cannot be reached. */
public final class LibvirtException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public LibvirtException(String said) {
    super(
        "libvirt: "
            + said.lines()
                .map(line -> line.replaceFirst("^error: ", "").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(": ")));
  }
}
