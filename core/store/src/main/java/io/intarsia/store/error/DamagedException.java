package io.intarsia.store.error;

import io.intarsia.store.chunk.Fingerprint;
import org.jspecify.annotations.Nullable;

/** Stored bytes differ from those that were written. */
public final class DamagedException extends StoreException {
  /** Describes a file that does not exist. */
  public static final String MISSING = "the file is missing";

  private final String file;
  private final String what;
  private final long frameOffset;
  private final @Nullable Fingerprint chunk;

  /** The path of the file is relative to the store. */
  public DamagedException(String file, String what) {
    this(file, what, -1, null);
  }

  /** Takes the frame's offset in the pack (or -1) and the requested chunk or object, if any. */
  public DamagedException(String file, String what, long frameOffset, @Nullable Fingerprint chunk) {
    super(message(file, what, frameOffset, chunk));
    this.file = file;
    this.what = what;
    this.frameOffset = frameOffset;
    this.chunk = chunk;
  }

  public String file() {
    return file;
  }

  public String what() {
    return what;
  }

  /** Offset in bytes of the damaged frame in its pack; -1 where no frame is concerned. */
  public long frameOffset() {
    return frameOffset;
  }

  public @Nullable Fingerprint chunk() {
    return chunk;
  }

  private static String message(
      String file, String what, long frameOffset, @Nullable Fingerprint chunk) {
    StringBuilder text = new StringBuilder(file).append(" is damaged: ").append(what);
    if (frameOffset >= 0) {
      text.append(" (frame at byte ").append(frameOffset).append(')');
    }
    if (chunk != null) {
      text.append(" (chunk ").append(chunk).append(')');
    }
    return text.toString();
  }
}
