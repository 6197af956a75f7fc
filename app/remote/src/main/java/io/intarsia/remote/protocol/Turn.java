package io.intarsia.remote.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a request says of the call that it belongs to. Proxies pass on whole requests and whole
 * answers, and wait for a minute. So the messages of a call travel in turns: one request brings
 * what the client has to say, its answer what the server said up to then. The call goes on in
 * between.
 *
 * <p>A turn that was asked for again, since its answer was lost, has the same answer.
 *
 * @param call its name, which the client chose at random
 * @param number counts the turns of a call from 1
 * @param next what the client does next
 * @param heardBytes of the answer before this turn. Some proxies end an answer that broke off as if
 *     it were whole
 * @param isRepeated whether the client asks again
 */
public record Turn(String call, int number, Next next, long heardBytes, boolean isRepeated) {
  /** The header with a turn in requests, and with a {@link State} in answers. */
  public static final String HEADER = "Intarsia-Turn";

  private static final Pattern FORM =
      Pattern.compile(
          "([0-9a-f-]{36}) ([1-9][0-9]{0,8}) (MORE|LISTEN|END|GONE) ([0-9]{1,18})( again)?");

  /** What the client does after a turn. */
  public enum Next {
    /** It says more before it listens. */
    MORE,
    /** It listens. */
    LISTEN,
    /** It only listens from now on. */
    END,
    /** It has no use for the call any more. */
    GONE
  }

  /** How a call stands at the end of an answer. */
  public enum State {
    /** There is more to come: the client asks for it in its next turn. */
    OPEN,
    /** The same, and the answer is too long to be given again. */
    STREAMED,
    /** That was all. */
    ENDED,
    /** There is no such call: the server was started anew, or has not heard of it for long. */
    UNKNOWN
  }

  /**
   * Reads the header of a request.
   *
   * @throws MalformedMessageException if it is none
   */
  public static @Nullable Turn parse(@Nullable String header) throws MalformedMessageException {
    if (header == null) {
      return null;
    }
    Matcher parts = FORM.matcher(header);
    if (!parts.matches()) {
      throw new MalformedMessageException("malformed " + HEADER + " header");
    }
    return new Turn(
        parts.group(1),
        Integer.parseInt(parts.group(2)),
        Next.valueOf(parts.group(3)),
        Long.parseLong(parts.group(4)),
        parts.group(5) != null);
  }

  /** The header of a request. */
  @Override
  public String toString() {
    return call + " " + number + " " + next + " " + heardBytes + (isRepeated ? " again" : "");
  }
}
