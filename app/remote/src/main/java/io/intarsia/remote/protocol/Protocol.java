package io.intarsia.remote.protocol;

/** The headers and message kinds of a remote call. */
public final class Protocol {
  /** The response header that carries the {@linkplain Compatibility protocol version}. */
  public static final String VERSION_HEADER = "Intarsia-Protocol";

  /** Message kind: the arguments; the first message of a call. */
  public static final String CALL = "call";

  /** Message kind: the return value; the last message of a call. */
  public static final String RESULT = "result";

  /** Message kind: one item for a visitor. */
  public static final String ITEM = "item";

  /** Message kind: damage that the call worked around. */
  public static final String DAMAGES = "damages";

  /** Message kind: a progress step begins, with its name and total bytes. */
  public static final String BEGIN = "begin";

  /** Message kind: this many more bytes are done. */
  public static final String ADVANCE = "advance";

  /** Message kind: a progress step has ended. */
  public static final String END = "end";

  /** Message kind: the call has read or written the store since the last such message. */
  public static final String WORKING = "working";

  private Protocol() {}
}
