package io.intarsia.command;

import io.intarsia.library.error.LibraryException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Where a command may run, other than on a store that it opens directly.
 *
 * @param server whether it works through a server; if not, it is never suggested with a URL
 * @param mirror whether it works on a mirror: it reads, or writes only to live images
 * @param writes whether it modifies the store, and so must not run on two hosts at once
 * @param writingOption an option that makes it change the store, which a mirror refuses
 */
public record StoreSupport(
    boolean server, boolean mirror, boolean writes, @Nullable String writingOption) {
  public static final StoreSupport ANY_STORE = new StoreSupport(true, true, false, null);
  public static final StoreSupport NO_MIRROR = new StoreSupport(true, false, false, null);
  public static final StoreSupport NO_SERVER = new StoreSupport(false, true, false, null);
  public static final StoreSupport DIRECT_ONLY = new StoreSupport(false, false, false, null);

  public StoreSupport writing() {
    return new StoreSupport(server, mirror, true, writingOption);
  }

  public StoreSupport writingWith(String option) {
    return new StoreSupport(server, mirror, writes, option);
  }

  /** Refuses the running command, before it does any work, if it would change the store. */
  void requireAllowed(CommandLine running, MirrorAddress address) throws LibraryException {
    if (!mirror) {
      throw new LibraryException(address.refusal("'" + running.getCommandName() + "'"));
    }
    if (writingOption != null && running.getParseResult().hasMatchedOption(writingOption)) {
      throw new LibraryException(address.refusal(writingOption));
    }
  }
}
