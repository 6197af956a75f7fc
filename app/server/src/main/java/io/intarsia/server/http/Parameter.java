package io.intarsia.server.http;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.util.regex.Pattern;

/**
 * Validates path parameters, and query parameters that name images. No value may name a file on the
 * server's host, because commands interpret some arguments as paths.
 */
public enum Parameter {
  /** The name of an image, or of a live image. */
  NAME {
    @Override
    void require(String value) throws LibraryException {
      ImageReference.checkName(value);
    }
  },
  /** An image with an optional version. */
  REFERENCE {
    @Override
    void require(String value) throws LibraryException {
      ImageReference.parse(value);
    }
  },
  /** A version selector. */
  VERSION {
    @Override
    void require(String value) throws LibraryException {
      requireForm(
          value, VERSIONS, "not a valid version: expected a number, latest, default or a date");
    }
  },
  /** An ID, a number or a user name. */
  WORD {
    @Override
    void require(String value) throws LibraryException {
      requireForm(value, WORDS, "not a valid name: expected one word without slashes");
    }
  },
  /** A path inside an image, or text that is only compared and never opened. */
  TEXT {
    @Override
    void require(String value) {}
  };

  private static final Pattern VERSIONS =
      Pattern.compile("\\d{1,10}|latest|default|\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern WORDS = Pattern.compile("[^/\\p{Cc}]{1,300}");

  abstract void require(String value) throws LibraryException;

  private static void requireForm(String value, Pattern form, String why) throws LibraryException {
    if (!form.matcher(value).matches()) {
      throw new LibraryException("'" + value + "' is " + why);
    }
  }

  /**
   * The type of a path parameter.
   *
   * @throws IllegalArgumentException for an unknown parameter
   */
  static Parameter ofPath(String name) {
    return switch (name) {
      case "image", "other", "name", "live" -> NAME;
      case "version", "to" -> VERSION;
      case "attempt", "disk", "job", "run", "upload", "token", "user", "work" -> WORD;
      case "path", "id", "member", "tag", "namespace", "kind", "element" -> TEXT;
      default ->
          throw new IllegalArgumentException("Parameter defines no validation for {" + name + "}");
    };
  }

  public static Parameter ofQuery(String name) {
    return name.equals("image") || name.equals("derived-from") ? REFERENCE : TEXT;
  }

  /**
   * Checks a value.
   *
   * @throws MalformedMessageException if it is invalid
   */
  public void check(String value) throws MalformedMessageException {
    try {
      require(value);
    } catch (LibraryException e) {
      throw new MalformedMessageException(String.valueOf(e.getMessage()));
    }
  }
}
