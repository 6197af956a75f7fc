package io.intarsia.remote.user;

import io.intarsia.library.service.ServiceFiles;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Brings accounts and tokens along with a mirror, so that a server can go on with it. */
public final class MirroredAccounts {
  private static final List<String> NAMES = List.of("accounts", "tokens");
  private static final String NOTE = "mirrored-accounts";

  private MirroredAccounts() {}

  /**
   * Replaces those of the receiver, unless somebody has made or changed some there.
   *
   * @return false if they stay as they are there
   */
  public static boolean bring(ServiceFiles from, ServiceFiles to) throws IOException {
    if (from.read("accounts") == null) {
      return true;
    }
    String there = state(to);
    if (to.read("accounts") != null && !there.equals(to.read(NOTE))) {
      return there.equals(state(from));
    }
    for (String name : NAMES) {
      String text = from.read(name);
      to.change(name, _ -> text);
    }
    String brought = state(to);
    to.change(NOTE, _ -> brought);
    return true;
  }

  /** A text of JSON that is another one for others. */
  private static String state(ServiceFiles files) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : NAMES) {
      all.append(files.read(name)).append('\n');
    }
    byte[] bytes = all.toString().getBytes(StandardCharsets.UTF_8);
    return '"' + Fingerprint.ofChunk(bytes, 0, bytes.length).toHex() + '"';
  }
}
