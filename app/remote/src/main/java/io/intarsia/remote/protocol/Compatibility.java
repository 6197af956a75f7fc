package io.intarsia.remote.protocol;

import io.intarsia.library.error.LibraryException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which clients and servers work together. The version is in a call's path, so that a
 * server never runs a call that it might misread. A client uses the lowest version that can express
 * the call.
 */
public final class Compatibility {
  /** Servers of this version refuse the options that they do not know. */
  public static final int VERSION = 3;

  /** Servers of this version, as in release 0.9.0, ignore them; see {@link Version2}. */
  private static final int OLDEST = 2;

  /** The start of every call's path. */
  public static final String PREFIX = "/library/";

  /** Version 1 has no number in its paths. */
  private static final Pattern PATH = Pattern.compile(PREFIX + "(?:v([1-9][0-9]{0,5})/)?(.*)");

  private static final int MAX_NAME = 64;

  private Compatibility() {}

  static String path(Operation operation, boolean hasNewOption) {
    return PREFIX + "v" + (hasNewOption ? VERSION : OLDEST) + "/" + operation.name();
  }

  /**
   * The client's check of a response.
   *
   * @param version the value of {@link Protocol#VERSION_HEADER}
   */
  public static void requireServer(String version, String address) throws LibraryException {
    int number = version.matches("[0-9]{1,6}") ? Integer.parseInt(version) : 0;
    if (number < OLDEST || number > VERSION) {
      throw number > VERSION ? oldClient() : oldServer("the server at " + address);
    }
  }

  /** For status 404 without a version, which is how servers of version 1 answer a later client. */
  public static LibraryException unknownPath(String address) {
    return new LibraryException(
        oldServer("the server at " + address).getMessage() + ", or check the URL (HTTP 404)");
  }

  public static LibraryException unknownOption(String name) {
    String shown = name.length() > MAX_NAME ? name.substring(0, MAX_NAME) + "..." : name;
    return new LibraryException(
        "the server does not know the option '" + shown + "'; upgrade the server");
  }

  /** The version in which the server answers a request for this path, or refuses it. */
  public static int responseVersion(String path) {
    return Math.min(version(PATH.matcher(path)), VERSION);
  }

  /**
   * The server's check of a request.
   *
   * @throws LibraryException that says which side to upgrade
   */
  public static Operation accept(String path) throws LibraryException {
    Matcher parts = PATH.matcher(path);
    int version = version(parts);
    if (version < OLDEST) {
      throw oldClient();
    }
    Operation operation = Operations.named(parts.group(2));
    if (version > VERSION || operation == null) {
      throw version == OLDEST && Version2.isRetired(parts.group(2))
          ? oldClient()
          : oldServer("the server");
    }
    return operation;
  }

  private static int version(Matcher path) {
    return path.matches() && path.group(1) != null ? Integer.parseInt(path.group(1)) : 1;
  }

  private static LibraryException oldServer(String server) {
    return new LibraryException(server + " is too old for this client; upgrade the server");
  }

  private static LibraryException oldClient() {
    return new LibraryException("this client is too old for the server; upgrade this client");
  }
}
