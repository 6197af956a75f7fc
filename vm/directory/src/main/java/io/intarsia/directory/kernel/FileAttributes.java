package io.intarsia.directory.kernel;

import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Extended attributes through which other processes send commands to the mounting process.
 *
 * <p>Only {@code owner}, the mounting user, and root may use them.
 */
public record FileAttributes(FileStorer storer, int owner) {
  /** Reading it stores the file; the value is the id of the version that has it. */
  public static final String STORED = "user.intarsia.stored";

  /** Setting it makes an empty file a clone of the named version. */
  public static final String CLONE = "user.intarsia.clone";

  /** How long an id is, for callers that ask for the length first. */
  private static final int ID_BYTES = 64;

  private static boolean is(String attribute, byte[] name) {
    return Arrays.equals(name, attribute.getBytes(StandardCharsets.US_ASCII));
  }

  private void requireOwner(Message message) throws ErrnoException {
    if (message.user() != 0 && message.user() != owner) {
      throw new ErrnoException(ErrnoException.EPERM);
    }
  }

  /** The value of such an attribute; null for others. */
  byte @Nullable [] value(Message message, byte[] name) throws IOException {
    if (!is(STORED, name)) {
      return null;
    }
    requireOwner(message);
    if (message.getInt(0) == 0) {
      return new byte[ID_BYTES];
    }
    StoredContent stored = storer.store(message.node());
    if (stored == null) {
      throw new ErrnoException(ErrnoException.EINVAL);
    }
    return stored.manifest().getBytes(StandardCharsets.US_ASCII);
  }

  /** Runs the command that setting this attribute triggers; returns false for other attributes. */
  boolean put(Message message, byte[] name, byte[] value) throws IOException {
    if (!is(CLONE, name)) {
      return false;
    }
    requireOwner(message);
    storer.clone(message.node(), ImageReference.parse(new String(value, StandardCharsets.UTF_8)));
    return true;
  }
}
