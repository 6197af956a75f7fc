package io.intarsia.server.http;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.util.Map;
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

  private static final Map<String, Parameter> OF_PATHS =
      Map.ofEntries(
          Map.entry("image", NAME),
          Map.entry("other", NAME),
          Map.entry("name", NAME),
          Map.entry("live", NAME),
          Map.entry("version", VERSION),
          Map.entry("to", VERSION),
          Map.entry("disk", WORD),
          Map.entry("job", WORD),
          Map.entry("upload", WORD),
          Map.entry("token", WORD),
          Map.entry("user", WORD),
          Map.entry("work", WORD),
          Map.entry("path", TEXT),
          // OpenStack
          Map.entry("id", TEXT),
          Map.entry("member", TEXT),
          Map.entry("tag", TEXT),
          Map.entry("namespace", TEXT),
          Map.entry("kind", TEXT),
          Map.entry("element", TEXT));

  private static final Map<String, Parameter> OF_QUERIES =
      Map.of("image", REFERENCE, "derived-from", REFERENCE);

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
    Parameter parameter = OF_PATHS.get(name);
    if (parameter == null) {
      throw new IllegalArgumentException("Parameter defines no validation for {" + name + "}");
    }
    return parameter;
  }

  public static Parameter ofQuery(String name) {
    return OF_QUERIES.getOrDefault(name, TEXT);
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
