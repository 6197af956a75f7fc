package io.intarsia.remote.user;

import io.intarsia.library.service.ServiceFiles;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Replicates accounts and tokens to another store, so that a standby server can use it. */
public final class ReplicatedAccounts {
  private static final List<String> NAMES = List.of("accounts", "tokens");
  private static final String STATE_FILE = "mirrored-accounts";

  private ReplicatedAccounts() {}

  /**
   * Replaces the receiver's accounts and tokens, unless some were created or changed there.
   *
   * @return false if the receiver's were kept
   */
  public static boolean copy(ServiceFiles from, ServiceFiles to) throws IOException {
    if (from.read("accounts") == null) {
      return true;
    }
    String receiverState = state(to);
    if (to.read("accounts") != null && !receiverState.equals(to.read(STATE_FILE))) {
      return receiverState.equals(state(from));
    }
    for (String name : NAMES) {
      String text = from.read(name);
      to.change(name, _ -> text);
    }
    String copiedState = state(to);
    to.change(STATE_FILE, _ -> copiedState);
    return true;
  }

  /** A JSON fingerprint that changes whenever the accounts or tokens do. */
  private static String state(ServiceFiles files) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : NAMES) {
      all.append(files.read(name)).append('\n');
    }
    byte[] bytes = all.toString().getBytes(StandardCharsets.UTF_8);
    return '"' + Fingerprint.ofChunk(bytes, 0, bytes.length).toHex() + '"';
  }
}
